package mails

// approvalKinds holds the approval emails.
var approvalKinds = [...]Kind{
	{Name: RequestWaits, Fields: []string{Shop, "who", "about", fieldLink}, Need: fieldLink, In: map[string]Text{
		English: {"{shop}: approval requested", "Hello,\n\n{who} has requested your approval.\n\nRegarding: {about}\n\nReview the request: {link}\n"},
		"de":    {"{shop}: Freigabe angefragt", "Guten Tag,\n\n{who} bittet um Ihre Freigabe.\n\nBetrifft: {about}\n\nAnfrage prüfen: {link}\n"},
	}},
	{Name: RequestAnswered, Fields: []string{Shop, "who", "about", fieldLink}, Need: fieldLink, In: map[string]Text{
		English: {"{shop}: your request was reviewed", "Hello,\n\n{who} has reviewed your request.\n\nRegarding: {about}\n\nView the decision: {link}\n"},
		"de":    {"{shop}: Ihre Anfrage wurde bearbeitet", "Guten Tag,\n\n{who} hat Ihre Anfrage bearbeitet.\n\nBetrifft: {about}\n\nEntscheidung ansehen: {link}\n"},
	}},
}
