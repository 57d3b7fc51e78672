package coupon

import "testing"

// The hash of what these functions return is stored for every customer: a row that
// changes makes customers strangers, who may use up their limits again.
func TestEmailName(t *testing.T) {
	f := func(raw, address, mailbox string) {
		t.Helper()
		if got := EmailName(raw, false); got != address {
			t.Errorf("%q is %q, want %q", raw, got, address)
		}
		got := EmailName(raw, true)
		if got != mailbox {
			t.Errorf("the mailbox of %q is %q, want %q", raw, got, mailbox)
		}
		if got != "" && EmailName(got, true) != got {
			t.Errorf("%q is not what it becomes", got)
		}
	}
	f("ann@example.com", "ann@example.com", "ann@example.com")
	f(" Ann@Example.COM ", "ann@example.com", "ann@example.com")
	f("ann+shop@example.com", "ann+shop@example.com", "ann@example.com")
	f("ann+a+b@example.com", "ann+a+b@example.com", "ann@example.com")
	f("a.n.n@example.com", "a.n.n@example.com", "a.n.n@example.com")
	f("A.n.n+1@GMail.com", "a.n.n+1@gmail.com", "ann@gmail.com")
	f("ann@googlemail.com.", "ann@googlemail.com", "ann@gmail.com")
	f("+ann@example.com", "+ann@example.com", "+ann@example.com")
	f("...@gmail.com", "...@gmail.com", "...@gmail.com")
	f("Jürgen@Exämple.de", "jürgen@exämple.de", "jürgen@exämple.de")
	f("Ju\u0308rgen@x.de", "jürgen@x.de", "jürgen@x.de")
	f("ann@x", "ann@x", "ann@x")
	f("", "", "")
	f("none", "", "")
	f("n/a", "", "")
	f("@x.de", "", "")
	f("ann@", "", "")
	f("ann@.", "", "")
	f("Ann <ann@x.de>", "", "")
	f("ann@x.de, bob@x.de", "", "")
	f("ann\x00@x.de", "", "")
}

func TestPhoneName(t *testing.T) {
	f := func(raw, want string) {
		t.Helper()
		if got := PhoneName(raw); got != want {
			t.Errorf("%q is %q, want %q", raw, got, want)
		}
	}
	f("+49 151 234-56789", "+4915123456789")
	f("0049 (151) 234.567/89", "+4915123456789")
	f("+44 (0)20 7946 0018", "+442079460018")
	f("+49\u00a0151\u202f2345678", "+491512345678")
	f("0049 (0)151 2345678", "+491512345678")
	f("+683 4000", "+6834000")
	f("00683 4000", "+6834000")
	f("+683 400", "")
	f("+123456789012345", "+123456789012345")
	f("+1234567890123456", "")
	// Somebody else has these in the next country.
	f("0151 23456789", "")
	f("(202) 555-0100", "")
	f("555 0100", "")
	f("5550100", "")
	f("49 151 2345678", "")
	f("+0151 2345678", "")
	f("000 151 2345678", "")
	f("001", "")
	f("0000000000", "")
	f("+1111111111", "")
	f("00", "")
	f("", "")
	f("n/a", "")
	f("555 0100 ext. 5", "")
	f("1234567890123456", "")
	f("12345678901234567890", "")
	f("+49151+234567", "")
}
