package offers

import "github.com/scrip-engine/scrip/mails"

type shopperLanguage struct {
	forms mails.Forms
	says  [sentenceCount]string
}

const amountPlace = "{amount}"

// ourShopperLanguages are keyed by tag. Package languages loads custom ones.
var ourShopperLanguages = map[string]*shopperLanguage{
	"en": {forms: mails.FormsOf("en"), says: [sentenceCount]string{
		sayInvalid:       "This code is not valid.",
		sayNotYet:        "This code is not valid yet.",
		sayExpired:       "This code has expired.",
		sayNotNow:        "This code cannot be used at this time.",
		saySignIn:        "Please sign in or enter your email address to use this code.",
		sayNotForYou:     "This offer is not available to you.",
		sayOwnReferral:   "This code is for your friends. You cannot use it yourself.",
		sayEmptyCart:     "Please add an item to your cart first.",
		sayCurrency:      "This code is not valid in this currency.",
		sayNotThisOrder:  "This code is not valid for this order.",
		sayFromAmount:    "This code requires a minimum order of {amount}.",
		sayUsedUp:        "This code has reached its usage limit.",
		sayUsedByYou:     "You have already used this offer.",
		sayUsedForNow:    "This offer has reached its limit for now. Please try again later.",
		sayCardEmpty:     "The balance on this gift card is too low.",
		sayCardHas:       "This gift card has only {amount} left.",
		sayFewPoints:     "You do not have enough points for this.",
		sayNoEffect:      "This code does not reduce your total. You can use it on another order.",
		sayLocked:        "This code is being used in another checkout. Please try again in a few minutes.",
		sayOfferReserved: "This offer is currently reserved by other shoppers. Please try again in a few minutes.",
		sayOwnCheckout:   "You have another checkout in progress. Please complete it or try again later.",
		sayEnterPIN:      "Please enter the PIN for this card.",
		sayWrongPIN:      "The PIN is incorrect.",
		sayPINWait:       "Too many incorrect PIN attempts. Please try again later.",
		sayNotTogether:   "This code cannot be combined with your other codes.",
		sayOtherFirst:    "Please remove the invalid code first.",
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
		sayUsedUp:        "Dieser Code hat sein Einlöselimit erreicht.",
		sayUsedByYou:     "Sie haben dieses Angebot schon genutzt.",
		sayUsedForNow:    "Dieses Angebot ist vorerst ausgeschöpft. Bitte versuchen Sie es später noch einmal.",
		sayCardEmpty:     "Das Guthaben dieser Geschenkkarte reicht nicht aus.",
		sayCardHas:       "Auf dieser Geschenkkarte sind nur noch {amount}.",
		sayFewPoints:     "Dafür reichen Ihre Punkte nicht.",
		sayNoEffect:      "Dieser Code ergibt bei dieser Bestellung keinen Rabatt. Sie können ihn später einlösen.",
		sayLocked:        "Dieser Code wird gerade bei einem anderen Einkauf verwendet. Bitte versuchen Sie es in einigen Minuten noch einmal.",
		sayOfferReserved: "Dieses Angebot ist gerade für andere Kunden reserviert. Bitte versuchen Sie es in einigen Minuten erneut.",
		sayOwnCheckout:   "Sie haben noch einen offenen Bestellvorgang. Bitte schließen Sie ihn ab oder versuchen Sie es später erneut.",
		sayEnterPIN:      "Bitte geben Sie die PIN dieser Karte ein.",
		sayWrongPIN:      "Die PIN ist falsch.",
		sayPINWait:       "Die PIN wurde zu oft falsch eingegeben. Bitte versuchen Sie es später erneut.",
		sayNotTogether:   "Dieser Code lässt sich nicht mit Ihren anderen Codes kombinieren.",
		sayOtherFirst:    "Bitte entfernen Sie zuerst den ungültigen Code.",
	}},
}
