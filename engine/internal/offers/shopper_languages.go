package offers

import "github.com/scrip-engine/scrip/mails"

// shopperLanguage has all sentences in one language.
type shopperLanguage struct {
	forms mails.Forms
	says  [sentenceCount]string
}

// amountPlace is where a sentence has its amount.
const amountPlace = "{amount}"

// ourShopperLanguages are by their tags. Shops add others by a file: package languages.
var ourShopperLanguages = map[string]*shopperLanguage{
	"en": {forms: mails.FormsOf("en"), says: [sentenceCount]string{
		sayInvalid:       "This code is not valid.",
		sayNotYet:        "This code is not valid yet.",
		sayExpired:       "This code has expired.",
		sayNotNow:        "This code cannot be used at this time.",
		saySignIn:        "Please sign in or enter your e-mail address to use this code.",
		sayNotForYou:     "This offer is not available to you.",
		sayOwnReferral:   "This code is for your friends. You cannot use it yourself.",
		sayEmptyCart:     "Please put something into your cart first.",
		sayCurrency:      "This code is not valid in this currency.",
		sayNotThisOrder:  "This code is not valid for this order.",
		sayFromAmount:    "This code is valid for orders from {amount} on.",
		sayUsedUp:        "This code has been used up.",
		sayUsedByYou:     "You have already used this offer.",
		sayUsedForNow:    "This offer is used up for now. Please try again later.",
		sayCardEmpty:     "There is not enough money on this gift card.",
		sayCardHas:       "This gift card has only {amount} left.",
		sayFewPoints:     "You do not have enough points for this.",
		sayNoEffect:      "This code takes nothing off this order. You can use it another time.",
		sayLocked:        "This code is being used in another checkout. Please try again in a few minutes.",
		sayOfferReserved: "What is left of this offer is reserved at the moment. Please try again in a few minutes.",
		sayOwnCheckout:   "Another checkout of yours is still open. Please try again when it has ended.",
		sayEnterPIN:      "Please enter the PIN of this card.",
		sayWrongPIN:      "The PIN is wrong.",
		sayPINWait:       "The PIN was wrong too often. Please try again later.",
		sayNotTogether:   "This code cannot be combined with your other codes.",
		sayOtherFirst:    "Please remove the code that is not valid first.",
	}},
	"de": {forms: mails.FormsOf("de"), says: [sentenceCount]string{
		sayInvalid:       "Dieser Code ist nicht gültig.",
		sayNotYet:        "Dieser Code gilt noch nicht.",
		sayExpired:       "Dieser Code ist abgelaufen.",
		sayNotNow:        "Dieser Code ist zurzeit nicht einlösbar.",
		saySignIn:        "Bitte melden Sie sich an oder geben Sie Ihre E-Mail-Adresse ein, um diesen Code einzulösen.",
		sayNotForYou:     "Dieses Angebot gilt leider nicht für Sie.",
		sayOwnReferral:   "Dieser Code ist für Ihre Freunde. Sie können ihn nicht selbst einlösen.",
		sayEmptyCart:     "Bitte legen Sie zuerst etwas in den Warenkorb.",
		sayCurrency:      "Dieser Code gilt nicht in dieser Währung.",
		sayNotThisOrder:  "Dieser Code gilt nicht für diese Bestellung.",
		sayFromAmount:    "Dieser Code gilt ab einem Bestellwert von {amount}.",
		sayUsedUp:        "Dieser Code ist aufgebraucht.",
		sayUsedByYou:     "Sie haben dieses Angebot schon genutzt.",
		sayUsedForNow:    "Dieses Angebot ist vorerst ausgeschöpft. Bitte versuchen Sie es später noch einmal.",
		sayCardEmpty:     "Das Guthaben dieser Geschenkkarte reicht nicht.",
		sayCardHas:       "Auf dieser Geschenkkarte sind nur noch {amount}.",
		sayFewPoints:     "Dafür reichen Ihre Punkte nicht.",
		sayNoEffect:      "Dieser Code macht diese Bestellung nicht günstiger. Sie können ihn ein anderes Mal einlösen.",
		sayLocked:        "Dieser Code wird gerade bei einem anderen Einkauf verwendet. Bitte versuchen Sie es in einigen Minuten noch einmal.",
		sayOfferReserved: "Der Rest dieses Angebots ist gerade reserviert. Bitte versuchen Sie es in einigen Minuten noch einmal.",
		sayOwnCheckout:   "Ein anderer Einkauf von Ihnen ist noch offen. Bitte versuchen Sie es noch einmal, wenn er beendet ist.",
		sayEnterPIN:      "Bitte geben Sie die PIN dieser Karte ein.",
		sayWrongPIN:      "Die PIN ist falsch.",
		sayPINWait:       "Die PIN war zu oft falsch. Bitte versuchen Sie es später noch einmal.",
		sayNotTogether:   "Dieser Code lässt sich nicht mit Ihren anderen Codes kombinieren.",
		sayOtherFirst:    "Bitte entfernen Sie zuerst den ungültigen Code.",
	}},
}
