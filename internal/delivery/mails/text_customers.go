package mails

// customerKinds holds the gift card templates.
var customerKinds = [...]Kind{
	{Name: GiftCard, Fields: []string{Shop, "name", "from", fieldMessage, "amount", fieldCode, "ends", fieldLink}, Need: fieldCode, In: map[string]Text{
		English: {"Your gift card from {shop}", "Hello {name},\n\nYou have received a gift card for {shop}, worth {amount}.\nIt is from {from}.\n\n{message}\n\nEnter this code at checkout:\n\n{code}\n\nIt is valid until {ends}.\n\nPrint your card: {link}\n"},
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
		English: {"{shop} gift card: {amount}", "{name}\n\n{message}\n\nFrom {from}\n\nShow or enter this code at checkout:\n\n{code}\n\nValid until {ends}\n"},
		"de": {"Geschenkkarte von {shop}: {amount}", `{name}

{message}

Von {from}

Zeigen Sie beim Bezahlen diesen Code, oder geben Sie ihn ein:

{code}

Gültig bis {ends}
`},
	}},
}
