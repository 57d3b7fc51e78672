package coupon

import (
	"strings"
	"testing"
)

// Without this a shopper who mistyped a code hears that there is none, or one who typed it
// right that she did not.
func TestCheckCharacters(t *testing.T) {
	for _, charset := range []string{"", "0123456789", "01", "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ", "abc"} {
		for _, rules := range []CodeRules{{Version: CodeRulesVersion, Fold: true}, {Version: CodeRulesVersion}} {
			p := mustCompile(t, CodeConfig{Pattern: "Dear-####-###!", Charset: charset, CheckCharacter: true}, rules)
			random := fixedChance(7)
			for range 50 {
				drawn, err := p.Draw(random, nil)
				if err != nil {
					t.Fatal(err)
				}
				code := string(drawn)
				if p.Mistyped(" "+code, rules) || rules.Fold && p.Mistyped(strings.ToLower(code), rules) {
					t.Fatalf("%q: a right code is a typing error", code)
				}
				for i := range code {
					for _, c := range p.Charset() {
						wrong := code[:i] + string(c) + code[i+1:]
						inPattern := i >= 5 && i <= 8 || i >= 10 && i <= 12
						if c != rune(code[i]) && inPattern && !p.Mistyped(wrong, rules) {
							t.Fatalf("%q instead of %q is not noticed", wrong, code)
						}
					}
				}
				if swapped := code[:5] + code[6:7] + code[5:6] + code[7:]; len(p.Charset())%2 == 1 && swapped != code && !p.Mistyped(swapped, rules) {
					t.Fatalf("%q instead of %q is not noticed", swapped, code)
				}
			}
			for _, other := range []string{"SUMMER", "Dear-1", "Dear-1111-111!!", "", "Dear-ü111-11!"} {
				if p.Mistyped(other, rules) {
					t.Errorf("%q is no code of the pattern, and a typing error", other)
				}
			}
		}
	}
	p := mustCompile(t, CodeConfig{Length: 8, CheckCharacter: true}, CodeRules{Version: CodeRulesVersion})
	if p.Random() != 7 {
		t.Errorf("%d characters are random", p.Random())
	}
	if _, err := (CodeConfig{Pattern: "A#", CheckCharacter: true}).Compile(CodeRules{Version: CodeRulesVersion}); err == nil {
		t.Error("a code without a random character")
	}
}
