package declines

import (
	"bytes"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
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
		l = typoList{index: v.Index(), patterns: checkedPatterns(v, p)}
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

// checkedPatterns returns the patterns of the newest campaigns whose codes have a check character.
func checkedPatterns(v catalog.View, p *catalog.Project) (patterns []*coupon.CodePattern) {
	var checked []*catalog.Campaign

	for m := range v.CodeCampaigns(p.Ordinal) {
		if bytes.Contains(m.Voucher.CodeConfig, []byte("check_character")) {
			checked = append(checked, m)
		}
	}

	for _, m := range checked[max(0, len(checked)-catalog.PageMax):] {
		if pattern := domain.PatternOf(p, m); pattern != nil {
			patterns = append(patterns, pattern)
		}
	}

	return patterns
}
