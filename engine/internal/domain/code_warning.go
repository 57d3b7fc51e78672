package domain

import (
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// guessesYearly is how many codes 1,000 networks can try with public keys in a year, at
// WrongGuessesMax per ten minutes each.
const guessesYearly = 1000 * WrongGuessesMax * 6 * 24 * 365

// GuessWarning returns a warning if guessesYearly attempts are likely to find one of count codes,
// or "".
func GuessWarning(pattern *coupon.CodePattern, count int64) string {
	space, _ := pattern.Space()
	tries := space / uint64(max(count, 1))
	if count == 0 || tries >= guessesYearly {
		return ""
	}
	return fmt.Sprintf("The codes are easy to guess: one in %d guesses finds one. Use more random characters", tries)
}

// CodesWarning is GuessWarning for a campaign. It returns "" for the default pattern.
func (svc *Service) CodesWarning(p *catalog.Project, m *catalog.Campaign, count int64) string {
	if pattern := PatternOf(p, m); pattern != nil {
		return GuessWarning(pattern, count)
	}
	return ""
}

// PatternOf returns a campaign's custom code pattern, or nil.
func PatternOf(p *catalog.Project, m *catalog.Campaign) *coupon.CodePattern {
	if p == nil || len(m.Voucher.CodeConfig) == 0 {
		return nil
	}
	w := new(wire.CodeConfig)
	if json.Unmarshal(m.Voucher.CodeConfig, w) != nil {
		return nil
	}
	pattern, err := CodeConfig(w).Compile(RulesOf(p))
	if err != nil {
		return nil
	}
	return pattern
}
