package mails

import "github.com/scrip-engine/scrip/wire"

// Shared endings of automation emails.
const (
	unsubscribeEnglish = "\n\nUnsubscribe from these {shop} emails: {stop}\n"
	unsubscribeGerman  = "\n\nDiese E-Mails von {shop} abbestellen: {stop}\n"
	codeFooterEnglish  = "\n\n{code}\n\nIt is worth {worth}.\nIt is valid until {ends}." + unsubscribeEnglish
	codeFooterGerman   = "\n\n{code}\n\nEr ist {worth} wert.\nEr gilt bis {ends}." + unsubscribeGerman
)

var automationKinds = [...]Kind{
	{Name: wire.AutomationBirthday, Fields: []string{Shop, "name", fieldCode, "worth", "ends", fieldUnsubscribe}, Need: fieldCode, In: map[string]Text{
		English: {"Happy birthday from {shop}", "Hello {name},\n\nHappy birthday! This code is our gift to you:" + codeFooterEnglish},
		"de":    {"Alles Gute zum Geburtstag von {shop}", "Guten Tag {name},\n\nalles Gute zum Geburtstag! Dieser Code ist unser Geschenk für Sie:" + codeFooterGerman},
	}},
	{Name: wire.AutomationAfterOrder, Fields: []string{Shop, "name", fieldCode, "worth", "ends", fieldUnsubscribe}, Need: fieldCode, In: map[string]Text{
		English: {"A code for your next order at {shop}", "Hello {name},\n\nThank you for your order. Here is a code for your next one:" + codeFooterEnglish},
		"de":    {"Ein Code für Ihre nächste Bestellung bei {shop}", "Guten Tag {name},\n\nvielen Dank für Ihre Bestellung. Hier ist ein Code für Ihren nächsten Einkauf:" + codeFooterGerman},
	}},
	{Name: wire.AutomationAbsence, Fields: []string{Shop, "name", fieldCode, "worth", "ends", fieldUnsubscribe}, Need: fieldCode, In: map[string]Text{
		English: {"A code from {shop} for you", "Hello {name},\n\nIt has been a while! Here is a code for your next order:" + codeFooterEnglish},
		"de":    {"Ein Code von {shop} für Sie", "Guten Tag {name},\n\nwir würden uns freuen, Sie wiederzusehen. Hier ist ein Code für Ihre nächste Bestellung:" + codeFooterGerman},
	}},
	{Name: wire.AutomationBalanceEnds, Fields: []string{Shop, "name", fieldCode, "amount", "ends", fieldUnsubscribe}, Need: "amount", In: map[string]Text{
		English: {"Your {shop} gift card expires soon", "Hello {name},\n\nYou have {amount} left on this gift card. It is valid until {ends}:\n\n{code}" + unsubscribeEnglish},
		"de":    {"Ihre Geschenkkarte von {shop} läuft bald ab", "Guten Tag {name},\n\nauf dieser Geschenkkarte sind noch {amount}. Sie können das Guthaben bis {ends} einlösen:\n\n{code}" + unsubscribeGerman},
	}},
	{Name: wire.AutomationPointsEnd, Fields: []string{Shop, "name", fieldCode, "points", "ends", fieldUnsubscribe}, Need: "points", In: map[string]Text{
		English: {"Your points at {shop} expire soon", "Hello {name},\n\n{points} of your points expire soon. You can spend them until {ends} with this card:\n\n{code}" + unsubscribeEnglish},
		"de":    {"Ihre Punkte bei {shop} verfallen bald", "Guten Tag {name},\n\n{points} Ihrer Punkte verfallen bald. Sie können sie bis {ends} einlösen, mit dieser Karte:\n\n{code}" + unsubscribeGerman},
	}},
	{Name: wire.AutomationCodeEnds, Fields: []string{Shop, "name", fieldCode, "worth", "ends", fieldUnsubscribe}, Need: fieldCode, In: map[string]Text{
		English: {"Your code for {shop} expires soon", "Hello {name},\n\nYou can use this code until {ends}:\n\n{code}\n\nIt is worth {worth}." + unsubscribeEnglish},
		"de":    {"Ihr Code für {shop} läuft bald ab", "Guten Tag {name},\n\ndiesen Code können Sie noch bis {ends} einlösen:\n\n{code}\n\nEr ist {worth} wert." + unsubscribeGerman},
	}},
	{Name: wire.AutomationBudget, Fields: []string{Shop, "campaign", "percent", "used", "limit", fieldLink}, Need: "used", In: map[string]Text{
		English: {"{shop}: {campaign} has used {percent} % of a limit", "Hello,\n\nThe campaign {campaign} has used {used} of {limit}. Its codes will be declined once the limit is reached.\n\n{link}\n"},
		"de":    {"{shop}: {campaign} hat {percent} % eines Limits erreicht", "Guten Tag,\n\ndie Kampagne {campaign} hat {used} von {limit} verbraucht. Sobald das Limit erreicht ist, werden ihre Codes abgelehnt.\n\n{link}\n"},
	}},
	{Name: StopPage, Fields: []string{Shop}, Need: Shop, In: map[string]Text{
		English: {"Unsubscribe from these messages", "{shop} will stop sending you offers and reminders about codes, cards and points.\n"},
		"de":    {"Diese Nachrichten abbestellen", "{shop} schickt Ihnen dann keine Angebote und Erinnerungen zu Codes, Karten und Punkten mehr.\n"},
	}},
	{Name: StoppedPage, Fields: []string{Shop}, Need: Shop, In: map[string]Text{
		English: {"Done", "You have unsubscribed from these {shop} messages. Your codes, cards and points are not affected.\n"},
		"de":    {"Erledigt", "Sie haben diese Nachrichten von {shop} abbestellt. Ihre Codes, Karten und Punkte bleiben erhalten.\n"},
	}},
}
