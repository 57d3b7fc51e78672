package mails

import "github.com/scrip-engine/scrip/wire"

// How the mails end that go to customers by themselves, and those of them that give a code.
const (
	stopEnglish  = "\n\nTo get no more such mails from {shop}: {stop}\n"
	stopGerman   = "\n\nWenn Sie keine solchen Mails von {shop} mehr möchten: {stop}\n"
	givenEnglish = "\n\n{code}\n\nIt is worth {worth}.\nIt is valid until {ends}." + stopEnglish
	givenGerman  = "\n\n{code}\n\nEr ist {worth} wert.\nEr gilt bis {ends}." + stopGerman
)

// automationKinds go out by themselves.
var automationKinds = [...]Kind{
	{Name: wire.AutomationBirthday, Fields: []string{Shop, "name", fieldCode, "worth", "ends", fieldStop}, Need: fieldCode, In: map[string]Text{
		English: {"Happy birthday from {shop}", "Hello {name},\n\nhappy birthday! This code is our present for you:" + givenEnglish},
		"de":    {"Alles Gute zum Geburtstag von {shop}", "Guten Tag {name},\n\nalles Gute zum Geburtstag! Dieser Code ist unser Geschenk für Sie:" + givenGerman},
	}},
	{Name: wire.AutomationAfterOrder, Fields: []string{Shop, "name", fieldCode, "worth", "ends", fieldStop}, Need: fieldCode, In: map[string]Text{
		English: {"A code for your next order at {shop}", "Hello {name},\n\nthank you for your order. This code is for your next one:" + givenEnglish},
		"de":    {"Ein Code für Ihre nächste Bestellung bei {shop}", "Guten Tag {name},\n\ndanke für Ihre Bestellung. Dieser Code ist für die nächste:" + givenGerman},
	}},
	{Name: wire.AutomationAbsence, Fields: []string{Shop, "name", fieldCode, "worth", "ends", fieldStop}, Need: fieldCode, In: map[string]Text{
		English: {"A code from {shop} for you", "Hello {name},\n\nit has been a while. This code is for your next order:" + givenEnglish},
		"de":    {"Ein Code von {shop} für Sie", "Guten Tag {name},\n\nes ist eine Weile her. Dieser Code ist für Ihre nächste Bestellung:" + givenGerman},
	}},
	{Name: wire.AutomationBalanceEnds, Fields: []string{Shop, "name", fieldCode, "amount", "ends", fieldStop}, Need: "amount", In: map[string]Text{
		English: {"Your gift card of {shop} ends soon", "Hello {name},\n\nthere are {amount} on this gift card. You can spend them until {ends}:\n\n{code}" + stopEnglish},
		"de":    {"Ihre Geschenkkarte von {shop} läuft bald ab", "Guten Tag {name},\n\nauf dieser Geschenkkarte sind noch {amount}. Sie können sie bis {ends} ausgeben:\n\n{code}" + stopGerman},
	}},
	{Name: wire.AutomationPointsEnd, Fields: []string{Shop, "name", fieldCode, "points", "ends", fieldStop}, Need: "points", In: map[string]Text{
		English: {"Your points at {shop} end soon", "Hello {name},\n\n{points} of your points end soon. You can spend them until {ends}, with this card:\n\n{code}" + stopEnglish},
		"de":    {"Ihre Punkte bei {shop} verfallen bald", "Guten Tag {name},\n\n{points} Ihrer Punkte verfallen bald. Sie können sie bis {ends} einlösen, mit dieser Karte:\n\n{code}" + stopGerman},
	}},
	{Name: wire.AutomationCodeEnds, Fields: []string{Shop, "name", fieldCode, "worth", "ends", fieldStop}, Need: fieldCode, In: map[string]Text{
		English: {"Your code for {shop} ends soon", "Hello {name},\n\nyou can use this code until {ends}:\n\n{code}\n\nIt is worth {worth}." + stopEnglish},
		"de":    {"Ihr Code für {shop} läuft bald ab", "Guten Tag {name},\n\ndiesen Code können Sie noch bis {ends} einlösen:\n\n{code}\n\nEr ist {worth} wert." + stopGerman},
	}},
	{Name: wire.AutomationBudget, Fields: []string{Shop, "campaign", "percent", "used", "limit", fieldLink}, Need: "used", In: map[string]Text{
		English: {"{shop}: {campaign} has used {percent} % of a limit", "Hello,\n\nthe campaign {campaign} has used {used} of {limit}. At the limit its codes are refused.\n\n{link}\n"},
		"de":    {"{shop}: {campaign} hat {percent} % einer Grenze verbraucht", "Guten Tag,\n\ndie Kampagne {campaign} hat {used} von {limit} verbraucht. An der Grenze werden ihre Codes abgelehnt.\n\n{link}\n"},
	}},
	{Name: StopPage, Fields: []string{Shop}, Need: Shop, In: map[string]Text{
		English: {"End these messages", "{shop} then sends you no more offers and reminders about codes, cards and points.\n"},
		"de":    {"Diese Nachrichten abbestellen", "{shop} schickt Ihnen dann keine Angebote und Erinnerungen zu Codes, Karten und Punkten mehr.\n"},
	}},
	{Name: StoppedPage, Fields: []string{Shop}, Need: Shop, In: map[string]Text{
		English: {"Done", "{shop} sends you no more such messages. Your codes, cards and points stay yours.\n"},
		"de":    {"Erledigt", "{shop} schickt Ihnen keine solchen Nachrichten mehr. Ihre Codes, Karten und Punkte bleiben Ihnen.\n"},
	}},
}
