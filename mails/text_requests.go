package mails

// requestKinds go between the two people of a request.
var requestKinds = [...]Kind{
	{Name: RequestWaits, Fields: []string{Shop, "who", "about", fieldLink}, Need: fieldLink, In: map[string]Text{
		English: {"{shop}: a request waits for you", `Hello,

{who} asks for something that you can release.

It is about: {about}

See what it would change, and decide: {link}
`},
		"de": {"{shop}: Eine Anfrage wartet auf Sie", `Guten Tag,

{who} bittet um etwas, das Sie freigeben können.

Es geht um: {about}

Sehen Sie, was sich ändern würde, und entscheiden Sie: {link}
`},
	}},
	{Name: RequestAnswered, Fields: []string{Shop, "who", "about", fieldLink}, Need: fieldLink, In: map[string]Text{
		English: {"{shop}: your request has an answer", `Hello,

{who} has answered your request.

It is about: {about}

Here is the answer: {link}
`},
		"de": {"{shop}: Ihre Anfrage ist beantwortet", `Guten Tag,

{who} hat Ihre Anfrage beantwortet.

Es geht um: {about}

Hier ist die Antwort: {link}
`},
	}},
}
