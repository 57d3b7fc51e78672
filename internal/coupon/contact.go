package coupon

import "strings"

// Email addresses and phone numbers identify customers by a keyed hash of their normalized form.
// Changing the normalization would orphan existing customers, so a golden test pins it.

// EmailName normalizes an email address: trimmed, NFC and case-folded. With mailbox it also removes
// plus tags and, for Gmail, dots. It returns "" for non-addresses such as "none", which many
// customers would share.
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
	local, domain = canonicalMailbox(local, domain)
	return local + "@" + domain
}

func canonicalMailbox(local, domain string) (string, string) {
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

// Digits of an international number, including the country code: 7 in Niue, and at most 15 by
// E.164.
const (
	phoneDigitsMin = 7
	phoneDigitsMax = 15
)

// PhoneName normalizes a number starting with "+" or "00" to a plus sign and digits. It returns ""
// for anything else, including national numbers, which are ambiguous, and placeholders of one
// repeated digit.
func PhoneName(raw string) string {
	raw = strings.TrimSpace(raw)
	number, international := strings.CutPrefix(raw, "+")
	if !international {
		if number, international = strings.CutPrefix(raw, "00"); !international {
			return ""
		}
	}
	number = strings.Replace(number, "(0)", "", 1) // trunk prefix, as in +44 (0)20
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
