package coupon

import "testing"

// Without this a dash of another kind hides a code, or a letter that looks like one is lost.
func TestAsTyped(t *testing.T) {
	for text, want := range map[string]string{
		"SAVE\u201320": "SAVE-20", "SAVE\u221220": "SAVE-20", "SAVEー20": "SAVE-20", "ＳＡＶＥｰ２０": "SAVE-20", "SAVE─20": "SAVE-20",
		"コーヒー10": "コーヒー10", "ｺｰﾋｰ10": "ｺｰﾋｰ10", "らーめん": "らーめん", "カーー5": "カーー5",
	} {
		if got := AsTyped(text); got != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}
