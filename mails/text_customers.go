package mails

// customerKinds are gift cards that were bought.
var customerKinds = [...]Kind{
	{Name: GiftCard, Fields: []string{Shop, "name", "from", fieldMessage, "amount", fieldCode, "ends", fieldLink}, Need: fieldCode, In: map[string]Text{
		English: {"A gift card of {shop} for you", `Hello {name},

here is a gift card of {shop} for you, worth {amount}.
It is from {from}.

{message}

Enter this code when you pay:

{code}

It is valid until {ends}.

To print it: {link}
`},
		"de": {"Eine Geschenkkarte von {shop} für Sie", `Guten Tag {name},

hier ist eine Geschenkkarte von {shop} für Sie, im Wert von {amount}.
Sie kommt von {from}.

{message}

Geben Sie beim Bezahlen diesen Code an:

{code}

Die Karte gilt bis {ends}.

Zum Ausdrucken: {link}
`},
	}},
	{Name: GiftCardPage, Fields: []string{Shop, "name", "from", fieldMessage, "amount", fieldCode, "ends"}, Need: fieldCode, In: map[string]Text{
		English: {"Gift card of {shop}: {amount}", `{name}

{message}

From {from}

Show this code when you pay, or enter it:

{code}

Valid until {ends}
`},
		"de": {"Geschenkkarte von {shop}: {amount}", `{name}

{message}

Von {from}

Zeigen Sie beim Bezahlen diesen Code, oder geben Sie ihn ein:

{code}

Gültig bis {ends}
`},
	}},
}
