package declines

import "github.com/scrip-engine/scrip/internal/delivery/mails"

type shopperLanguage struct {
	forms    mails.Forms
	messages [messageCount]string
}

const amountPlaceholder = "{amount}"

// builtinLanguages are keyed by tag. Package languages loads custom ones.
var builtinLanguages = map[string]*shopperLanguage{
	"en": {forms: mails.FormsOf("en"), messages: [messageCount]string{
		msgInvalid:       "This code is not valid.",
		msgNotYet:        "This code is not valid yet.",
		msgExpired:       "This code has expired.",
		msgNotNow:        "This code cannot be used at this time.",
		msgSignIn:        "Please sign in or enter your email address to use this code.",
		msgNotForYou:     "This offer is not available to you.",
		msgOwnReferral:   "This code is for your friends. You cannot use it yourself.",
		msgEmptyCart:     "Please add an item to your cart first.",
		msgCurrency:      "This code is not valid in this currency.",
		msgNotThisOrder:  "This code is not valid for this order.",
		msgFromAmount:    "This code requires a minimum order of {amount}.",
		msgUsedUp:        "This code has reached its usage limit.",
		msgUsedByYou:     "You have already used this offer.",
		msgUsedForNow:    "This offer has reached its limit for now. Please try again later.",
		msgCardEmpty:     "The balance on this gift card is too low.",
		msgCardHas:       "This gift card has only {amount} left.",
		msgFewPoints:     "You do not have enough points for this.",
		msgNoEffect:      "This code does not reduce your total. You can use it on another order.",
		msgLocked:        "This code is being used in another checkout. Please try again in a few minutes.",
		msgOfferReserved: "This offer is currently reserved by other shoppers. Please try again in a few minutes.",
		msgOwnCheckout:   "You have another checkout in progress. Please complete it or try again later.",
		msgEnterPIN:      "Please enter the PIN for this card.",
		msgWrongPIN:      "The PIN is incorrect.",
		msgPINWait:       "Too many incorrect PIN attempts. Please try again later.",
		msgNotTogether:   "This code cannot be combined with your other codes.",
		msgOtherFirst:    "Please remove the invalid code first.",
		msgAddItems:      "Add {items} to your cart to use this code.",
		msgAddQuantity:   "Add {quantity} more of the eligible items to use this code.",
	}},
	"de": {forms: mails.FormsOf("de"), messages: [messageCount]string{
		msgInvalid:       "Dieser Code ist nicht gültig.",
		msgNotYet:        "Dieser Code gilt noch nicht.",
		msgExpired:       "Dieser Code ist abgelaufen.",
		msgNotNow:        "Dieser Code ist zurzeit nicht einlösbar.",
		msgSignIn:        "Bitte melden Sie sich an oder geben Sie Ihre E-Mail-Adresse ein, um diesen Code einzulösen.",
		msgNotForYou:     "Dieses Angebot gilt leider nicht für Sie.",
		msgOwnReferral:   "Dieser Code ist für Ihre Freunde. Sie können ihn nicht selbst einlösen.",
		msgEmptyCart:     "Bitte legen Sie zuerst etwas in den Warenkorb.",
		msgCurrency:      "Dieser Code gilt nicht in dieser Währung.",
		msgNotThisOrder:  "Dieser Code gilt nicht für diese Bestellung.",
		msgFromAmount:    "Dieser Code gilt ab einem Bestellwert von {amount}.",
		msgUsedUp:        "Dieser Code hat sein Einlöselimit erreicht.",
		msgUsedByYou:     "Sie haben dieses Angebot schon genutzt.",
		msgUsedForNow:    "Dieses Angebot ist vorerst ausgeschöpft. Bitte versuchen Sie es später noch einmal.",
		msgCardEmpty:     "Das Guthaben dieser Geschenkkarte reicht nicht aus.",
		msgCardHas:       "Auf dieser Geschenkkarte sind nur noch {amount}.",
		msgFewPoints:     "Dafür reichen Ihre Punkte nicht.",
		msgNoEffect:      "Dieser Code ergibt bei dieser Bestellung keinen Rabatt. Sie können ihn später einlösen.",
		msgLocked:        "Dieser Code wird gerade bei einem anderen Einkauf verwendet. Bitte versuchen Sie es in einigen Minuten noch einmal.",
		msgOfferReserved: "Dieses Angebot ist gerade für andere Kunden reserviert. Bitte versuchen Sie es in einigen Minuten erneut.",
		msgOwnCheckout:   "Sie haben noch einen offenen Bestellvorgang. Bitte schließen Sie ihn ab oder versuchen Sie es später erneut.",
		msgEnterPIN:      "Bitte geben Sie die PIN dieser Karte ein.",
		msgWrongPIN:      "Die PIN ist falsch.",
		msgPINWait:       "Die PIN wurde zu oft falsch eingegeben. Bitte versuchen Sie es später erneut.",
		msgNotTogether:   "Dieser Code lässt sich nicht mit Ihren anderen Codes kombinieren.",
		msgOtherFirst:    "Bitte entfernen Sie zuerst den ungültigen Code.",
		msgAddItems:      "Legen Sie noch {items} in den Warenkorb, um diesen Code einzulösen.",
		msgAddQuantity:   "Legen Sie noch {quantity} Aktionsartikel in den Warenkorb, um diesen Code einzulösen.",
	}},
}
