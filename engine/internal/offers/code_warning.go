package offers

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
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

// codesWarning is GuessWarning for a campaign. It returns "" for the default pattern.
func (svc *Offers) codesWarning(p *catalog.Project, m *catalog.Campaign, count int64) string {
	if pattern := patternOf(p, m); pattern != nil {
		return GuessWarning(pattern, count)
	}
	return ""
}

// patternOf returns a campaign's custom code pattern, or nil.
func patternOf(p *catalog.Project, m *catalog.Campaign) *coupon.CodePattern {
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

// typoDetector caches each project's patterns that have a check character.
type typoDetector struct {
	mu    sync.Mutex
	lists map[uint32]typoList // guarded by mu; by project
}

type typoList struct {
	index    uint64 // of the catalog
	patterns []*coupon.CodePattern
}

// isMistyped reports whether text fits a campaign's pattern but fails its check character. It looks up no
// codes and so reveals none.
func (k *typoDetector) isMistyped(v catalog.View, p *catalog.Project, text string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	l, ok := k.lists[p.Ordinal]
	if !ok || l.index != v.Index() {
		l = typoList{index: v.Index()}
		checked := func(m *catalog.Campaign) bool {
			return strings.Contains(string(m.Voucher.CodeConfig), "check_character")
		}
		for _, m := range v.ListCampaigns(catalog.Query[catalog.Campaign]{Project: p.Ordinal, Match: checked, Descending: true, Limit: catalog.PageMax}).Items {
			if pattern := patternOf(p, m); pattern != nil {
				l.patterns = append(l.patterns, pattern)
			}
		}
		if k.lists == nil {
			k.lists = map[uint32]typoList{}
		}
		k.lists[p.Ordinal] = l
	}
	for _, pattern := range l.patterns {
		if pattern.Mistyped(text, RulesOf(p)) {
			return true
		}
	}
	return false
}

const typoMessage = "The code contains a typo: its check character does not match"
