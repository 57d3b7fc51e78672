package redemption

import (
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
)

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
			if pattern := domain.PatternOf(p, m); pattern != nil {
				l.patterns = append(l.patterns, pattern)
			}
		}
		if k.lists == nil {
			k.lists = map[uint32]typoList{}
		}
		k.lists[p.Ordinal] = l
	}
	for _, pattern := range l.patterns {
		if pattern.Mistyped(text, domain.RulesOf(p)) {
			return true
		}
	}
	return false
}

const typoMessage = "The code contains a typo: its check character does not match"
