package coupon

import "testing"

// Without it a PIN that a list has is refused, or one that nobody can type is kept.
func TestCheckPIN(t *testing.T) {
	f := func(text string, ok bool) {
		t.Helper()
		if got := CheckPIN(text); (got == nil) != ok {
			t.Errorf("%q: %v", text, got)
		}
	}
	f("042", true)
	f(" a1B2 ", true)
	f("1234567890123456", true)
	f("12345678901234567", false)
	f("42", false)
	f("    ", false)
	f("12 34", false)
	f("１２３４", false)
}

// The hashes are in logs and snapshots: if one moves, no card takes its PIN any more.
func TestPINHashIsStable(t *testing.T) {
	s, other := NewSecret([SecretBytes]byte{31: 1}), NewSecret([SecretBytes]byte{31: 2})
	stored := s.TypedPIN("0a42", 7)
	if stored != (PIN{Hash: 0x26e42b2ace170439, Salt: 7}) || s.TypedPIN(" 0A42 ", 7) != stored {
		t.Errorf("%#x", stored.Hash)
	}
	for _, differs := range []PIN{s.TypedPIN("a42", 7), s.TypedPIN("0a42", 8), other.TypedPIN("0a42", 7)} {
		if differs.Hash == stored.Hash {
			t.Errorf("%+v is the same", differs)
		}
	}
}

// Without it the printer gets other PINs than the cards take, or another request learns them.
func TestGeneratedPINRequiresSameRequest(t *testing.T) {
	s, by, seen := NewSecret([SecretBytes]byte{31: 1}), Hash{Hi: 1, Lo: 2}, map[string]bool{}
	for range 100 {
		stored := s.DrawPIN(by)
		text, ok := s.DrawnPIN(by, stored)
		if seen[text] = true; !ok || len(text) != 6 || text[0] == '0' || s.TypedPIN(text, stored.Salt) != stored {
			t.Fatalf("%q, %v", text, ok)
		}
	}
	if len(seen) < 95 {
		t.Errorf("%d different PINs of 100", len(seen))
	}
	text := s.drawnText(by, 7)
	for _, stored := range []PIN{{}, s.TypedPIN("4711", 7), s.TypedPIN(s.drawnText(Hash{Hi: 1, Lo: 3}, 7), 7)} {
		if told, ok := s.DrawnPIN(by, stored); ok || told != "" {
			t.Errorf("%q is told for %+v, and %s was drawn", told, stored, text)
		}
	}
}
