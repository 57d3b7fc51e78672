package catalog

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/wire"
)

// A journal record earns points by the loyalty programs of its catalog index. From format 8, a command
// that changes a program, an earning rule or a loyalty tier retains the old version (docs/adr/0068).
// A project's versions are in the order of their end, so a reader stops at the index that it needs.

// programPagesMax bounds the pages of each kind in a project, to about 4 MiB. The oldest is dropped
// first. It is part of the log format.
const programPagesMax = 256

// programSettings is the retained part of a loyalty program.
type programSettings struct {
	Active    bool            `json:"active,omitempty"`
	Draft     bool            `json:"draft,omitempty"`
	Start     int64           `json:"start,omitempty"`
	End       int64           `json:"end,omitempty"`
	TimeZone  string          `json:"time_zone,omitempty"`
	AutoJoin  bool            `json:"auto_join,omitempty"`
	Tiers     json.RawMessage `json:"tiers,omitempty"`
	PointsEnd json.RawMessage `json:"points_end,omitempty"`
}

func encodeProgramSettings(m *Campaign) []byte {
	return mustMarshal(programSettings{m.Active, m.Draft, m.Start, m.End, m.TimeZone, m.AutoJoin, m.Tiers, m.Voucher.PointsEnd})
}

func (m *Campaign) isLoyaltyProgram() bool {
	return m != nil && m.CampaignType == wire.CampaignLoyaltyProgram
}

func (k DocumentKind) determinesPoints() bool {
	return k == DocumentEarningRule || k == DocumentLoyaltyTier
}

// retainProgram retains the settings of old if it is a loyalty program and next has others.
func (x *txn) retainProgram(old, next *Campaign) {
	if x.version < Format8 || !old.isLoyaltyProgram() {
		return
	}

	if settings := encodeProgramSettings(old); !bytes.Equal(settings, encodeProgramSettings(next)) {
		x.retainInProject(retainedProgram, old.Project, old.Ordinal, settings)
	}
}

// retainProgramDocument retains old if it is an earning rule or a loyalty tier. old is nil for a creation,
// and next for a deletion.
func (x *txn) retainProgramDocument(old, next *Document) {
	d := cmp.Or(old, next)
	if x.version < Format8 || !d.Kind.determinesPoints() {
		return
	}

	var content []byte
	if old != nil {
		content = mustMarshal(old)
	}

	x.retainInProject(retainedProgramDocument, d.Project, d.Ordinal, content)
}

// retainInProject also raises the soft fence, so that a lagging node cannot record a later checkout at an
// earlier index.
func (x *txn) retainInProject(kind retainedKind, project, ordinal uint32, content []byte) {
	x.raiseSoftFenceOf(project)

	number := x.retainIn(kind, project, ordinal, content)
	if number < programPagesMax {
		return
	}

	key := retainedKey(kind, project, number-programPagesMax)
	if oldest, ok := x.next.retained.Get(key); ok {
		x.next.retainedBytes -= int64(len(oldest.Versions))
		x.next.retained = x.next.retained.Delete(key)
	}
}

// supersededInProject returns, by ordinal, the first version of each object that was superseded after an
// index.
func (r *root) supersededInProject(kind retainedKind, project uint32, index uint64) (versions map[uint32][]byte) {
	var pages []*retainedPage

	r.retained.Descend(retainedKey(kind, project, math.MaxUint32), func(_ string, page *retainedPage) bool {
		if page.Kind != kind || page.Bucket != project {
			return false
		}

		pages = append(pages, page)

		in := binread.New(page.Versions)
		_, firstUntil, _ := readVersion(&in)

		return firstUntil > index
	})

	for _, page := range slices.Backward(pages) {
		for in := binread.New(page.Versions); in.Ok() && in.Len() > 0; {
			ordinal, until, content := readVersion(&in)
			if _, hasEarlier := versions[uint32(ordinal)]; hasEarlier || until <= index {
				continue
			}

			if versions == nil {
				versions = map[uint32][]byte{}
			}
			versions[uint32(ordinal)] = content
		}
	}

	return versions
}

// ChangesProgram reports whether a command may supersede a version that only format 8 retains.
func (v View) ChangesProgram(b Body) bool {
	switch b := b.(type) {
	case *UpdateCampaign:
		return v.Campaign(b.Campaign).isLoyaltyProgram()
	case *SetCampaignEnabled:
		return v.Campaign(b.Campaign).isLoyaltyProgram()
	case *PutDocument:
		return b.Kind.determinesPoints() && b.Document != 0
	case *DeleteDocument:
		return b.Kind.determinesPoints()
	}

	return false
}

// ProgramAt returns a loyalty program with the status, dates, time zone, enrollment and expiration
// policies that it had at a catalog index. If that version is not retained, it returns the next one.
func (v View) ProgramAt(m *Campaign, index uint64) (*Campaign, error) {
	if m.Version <= index {
		return m, nil
	}

	content, ok := v.r.supersededInProject(retainedProgram, m.Project, index)[m.Ordinal]
	if !ok {
		return m, nil
	}

	var settings programSettings
	if err := unmarshal(content, &settings); err != nil {
		return nil, fmt.Errorf("%w: retained program: %w", ErrUnreadable, err)
	}

	then := *m
	then.Active, then.Draft, then.Start, then.End = settings.Active, settings.Draft, settings.Start, settings.End
	then.TimeZone, then.AutoJoin = settings.TimeZone, settings.AutoJoin
	then.Tiers, then.Voucher.PointsEnd = settings.Tiers, settings.PointsEnd

	return &then, nil
}

// ProgramDocumentsAt returns the earning rules or loyalty tiers that a project had at a catalog index, in
// the order of their creation. If a version is not retained, the next one takes its place, whose Version
// is above the index. The documents of a deleted program may be missing.
func (v View) ProgramDocumentsAt(project uint32, kind DocumentKind, index uint64) (found []*Document, err error) {
	superseded := v.r.supersededInProject(retainedProgramDocument, project, index)

	for d := range inGroup(v.r.documentLists, documentGroup(project, kind)) {
		if _, isLater := superseded[d.Ordinal]; !isLater {
			found = append(found, d)
		}
	}

	for _, ordinal := range slices.Sorted(maps.Keys(superseded)) {
		content := superseded[ordinal]
		if isCreatedLater := len(content) == 0; isCreatedLater {
			continue
		}

		d := new(Document)
		if err := unmarshal(content, d); err != nil {
			return nil, fmt.Errorf("%w: retained document: %w", ErrUnreadable, err)
		}

		if d.Kind == kind {
			found = append(found, d)
		}
	}

	slices.SortFunc(found, func(a, b *Document) int { return cmp.Compare(a.Ordinal, b.Ordinal) })

	return found, nil
}

// ValidationRuleAt returns a rule with the definition that it had at a catalog index, or nil. Unlike
// ValidationRuleByID, it finds a rule that was deleted since.
func (v View) ValidationRuleAt(project uint32, id string, index uint64) *ValidationRule {
	rule, isLive := v.ValidationRuleByID(project, id)
	if isLive && rule.Version <= index {
		return rule
	}

	if !isLive {
		rule = v.r.deletedRule(project, id)
	}
	if rule == nil {
		return nil
	}

	then := *rule
	then.Definition = v.RuleAt(rule.Ordinal, index)
	if then.Definition == nil {
		return nil
	}

	return &then
}

// deletedRule searches all rules, because tombstones have no index.
func (r *root) deletedRule(project uint32, id string) (found *ValidationRule) {
	r.rules.Descend(key32(math.MaxUint32), func(_ uint64, rule *ValidationRule) bool {
		if rule.Project == project && rule.ID == id {
			found = rule
		}

		return found == nil
	})

	return found
}
