package coupon

import "strings"

// E-mail addresses and phone numbers are names of customers: what is written in two ways
// and reaches the same person must give the same text, whose keyed hash is stored. So a
// change of these rules makes customers strangers; the golden test holds them.

// EmailName is an address as it is compared: trimmed, in NFC, without regard to letter
// case. With mailbox it is where the mail ends up: what stands behind a plus sign is a
// tag, and Gmail ignores dots. It is empty for a text that is no address, such as "none":
// many would share that one.
func EmailName(raw string, mailbox bool) string {
	code, err := DefaultCodeRules().Parse(raw)
	if err != nil {
		return ""
	}
	at := strings.LastIndexByte(code.Folded, '@')
	if at < 1 || strings.ContainsAny(code.Folded, " ,;<>") {
		return ""
	}
	local, domain := code.Folded[:at], strings.TrimSuffix(code.Folded[at+1:], ".")
	if domain == "" {
		return ""
	}
	if !mailbox {
		return code.Folded[:at+1+len(domain)]
	}
	local, domain = deliveredTo(local, domain)
	return local + "@" + domain
}

func deliveredTo(local, domain string) (string, string) {
	if plain, _, _ := strings.Cut(local, "+"); plain != "" {
		local = plain
	}
	if domain == "googlemail.com" {
		domain = "gmail.com"
	}
	if plain := strings.ReplaceAll(local, ".", ""); domain == "gmail.com" && plain != "" {
		local = plain
	}
	return local, domain
}

// phoneDigitsMin and phoneDigitsMax bound an international number with the code of its
// country: Niue has three digits and four, and E.164 ends at fifteen.
const (
	phoneDigitsMin = 7
	phoneDigitsMax = 15
)

// PhoneName is a phone number as it is compared: a plus sign and the digits of the
// international number, which begins with "+" or "00". It is empty for everything else: a
// number without the code of its country is another one in each country, and would make one
// customer of strangers. One digit over and over is what people type to get on.
func PhoneName(raw string) string {
	raw = strings.TrimSpace(raw)
	number, abroad := strings.CutPrefix(raw, "+")
	if !abroad {
		if number, abroad = strings.CutPrefix(raw, "00"); !abroad {
			return ""
		}
	}
	number = strings.Replace(number, "(0)", "", 1) // +44 (0)20: the zero is for calls at home
	digits := make([]byte, 0, phoneDigitsMax)
	for _, c := range number {
		switch {
		case c >= '0' && c <= '9' && len(digits) < phoneDigitsMax:
			digits = append(digits, byte(c))
		case !strings.ContainsRune(" \t\u00a0\u202f-\u2010\u2011\u2013./()", c):
			return ""
		}
	}
	text := string(digits)
	if len(text) < phoneDigitsMin || text[0] == '0' || strings.Count(text, text[:1]) == len(text) {
		return "" // no country has a code that begins with 0
	}
	return "+" + text
}
