package catalog

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// A sale refers to the rules, tiers and settings that priced it by ordinal and catalog index. From
// format 6, a command that supersedes or deletes one of those retains the old version, forever and
// outside all limits (docs/adr/0068).

// retainedKind is the type of a retained object. The values are part of the snapshot format.
type retainedKind uint8

const (
	retainedRule    retainedKind = 1 // the definition
	retainedTier    retainedKind = 2 // the length-prefixed ID, then the body
	retainedProject retainedKind = 3 // pricingSettings as JSON

	// The bucket of these is the project; see retained_programs.go.
	retainedProgram         retainedKind = 4 // programSettings as JSON
	retainedProgramDocument retainedKind = 5 // the Document as JSON, or nothing before its creation
)

// A tree entry takes more memory than a typical version, so versions are packed into pages. Both
// numbers are part of the snapshot format.
const (
	ordinalsPerBucket = 256
	// retainedPageBytes is the size at which a page is full. Appending copies the page.
	retainedPageBytes = 16 << 10
)

// retainedPage holds versions of objects with neighboring ordinals, oldest first.
type retainedPage struct {
	Kind   retainedKind `json:"kind"`
	Bucket uint32       `json:"bucket"`
	Number uint32       `json:"number"` // within the bucket
	// Versions repeats an ordinal, the index that superseded the version, and its length-prefixed
	// content. Numbers are uvarints.
	Versions []byte `json:"versions"`
}

func retainedKey(kind retainedKind, bucket, number uint32) string {
	return string(binary.BigEndian.AppendUint64([]byte{byte(kind)}, keyPair(bucket, number)))
}

func (r *root) putRetainedPage(page *retainedPage) {
	key := retainedKey(page.Kind, page.Bucket, page.Number)
	if old, ok := r.retained.Get(key); ok {
		r.retainedBytes -= int64(len(old.Versions))
	}

	r.retainedBytes += int64(len(page.Versions))
	r.retained = r.retained.Put(key, page)
}

func (r *root) readRetainedPage(payload []byte) error {
	page := new(retainedPage)
	if err := unmarshal(payload, page); err != nil {
		return err
	}

	in := binread.New(page.Versions)
	for in.Ok() && in.Len() > 0 {
		readVersion(&in)
	}

	if !in.Ok() {
		return fmt.Errorf("retained versions: %s", in.Fault())
	}

	r.putRetainedPage(page)

	return nil
}

func readVersion(in *binread.Reader) (ordinal, until uint64, content []byte) {
	return in.Uvarint(), in.Uvarint(), in.Bytes(frameBytesMax)
}

// retain stores the version of an object that this command supersedes.
func (x *txn) retain(kind retainedKind, ordinal uint32, content []byte) {
	if x.version >= Format6 {
		x.retainIn(kind, ordinal/ordinalsPerBucket, ordinal, content)
	}
}

// retainIn appends a version to a bucket, and returns the number of its page.
func (x *txn) retainIn(kind retainedKind, bucket, ordinal uint32, content []byte) uint32 {
	page := retainedPage{Kind: kind, Bucket: bucket}

	x.next.retained.Descend(retainedKey(kind, page.Bucket, math.MaxUint32), func(_ string, last *retainedPage) bool {
		if last.Kind == kind && last.Bucket == page.Bucket {
			page = *last
		}

		return false
	})

	if len(page.Versions) >= retainedPageBytes {
		page.Number++
		page.Versions = nil
	}

	header := binary.AppendUvarint(nil, uint64(ordinal))
	header = binary.AppendUvarint(header, x.next.index)
	header = binary.AppendUvarint(header, uint64(len(content)))

	page.Versions = slices.Concat(page.Versions, header, content)
	x.next.putRetainedPage(&page)

	return page.Number
}

// retainRule retains old, unless next has the same definition.
func (x *txn) retainRule(old, next *ValidationRule) {
	if !bytes.Equal(old.Definition, next.Definition) {
		x.retain(retainedRule, old.Ordinal, old.Definition)
	}
}

// retainTier retains old if it is a tier that next changes. old is nil for a creation, and next for a
// deletion.
func (x *txn) retainTier(old, next *Document) {
	if old == nil || old.Kind != DocumentTier {
		return
	}

	if next != nil && bytes.Equal(old.Body, next.Body) {
		return
	}

	idLength := binary.AppendUvarint(nil, uint64(len(old.ID)))
	x.retain(retainedTier, old.Ordinal, slices.Concat(idLength, []byte(old.ID), old.Body))
}

// pricingSettings is the retained part of a project.
type pricingSettings struct {
	TimeZone string        `json:"time_zone,omitempty"`
	Defaults string        `json:"defaults,omitempty"`
	Stacking StackingRules `json:"stacking_rules,omitzero"`
	Shipping []string      `json:"shipping,omitempty"`
	Fees     []string      `json:"fees,omitempty"`
}

func encodePricingSettings(p *Project) []byte {
	return mustMarshal(pricingSettings{p.TimeZone, p.Defaults, p.Stacking, p.Shipping, p.Fees})
}

// retainProject retains the pricing settings of old, unless next has the same.
func (x *txn) retainProject(old, next *Project) {
	if settings := encodePricingSettings(old); !bytes.Equal(settings, encodePricingSettings(next)) {
		x.retain(retainedProject, old.Ordinal, settings)
	}
}

// supersededAfter returns the first version of an object that was superseded after an index.
func (r *root) supersededAfter(kind retainedKind, ordinal uint32, index uint64) ([]byte, bool) {
	for number := uint32(0); ; number++ {
		page, ok := r.retained.Get(retainedKey(kind, ordinal/ordinalsPerBucket, number))
		if !ok {
			return nil, false
		}

		for in := binread.New(page.Versions); in.Ok() && in.Len() > 0; {
			if of, until, content := readVersion(&in); of == uint64(ordinal) && until > index {
				return content, true
			}
		}
	}
}

// RetainedBytes returns the size of the superseded and deleted versions that records can refer to.
func (v View) RetainedBytes() int64 { return v.r.retainedBytes }

// RuleAt returns the definition that a rule had at a catalog index, or nil. Like TierAt and ProjectAt,
// it requires that the object existed then, and that no format before 6 has changed it since.
func (v View) RuleAt(ordinal uint32, index uint64) []byte {
	if definition, ok := v.r.supersededAfter(retainedRule, ordinal, index); ok {
		return definition
	}

	if rule := v.ValidationRule(ordinal); rule != nil {
		return rule.Definition
	}

	return nil
}

// TierAt returns the ID and body that a promotion tier had at a catalog index, or zero values.
func (v View) TierAt(ordinal uint32, index uint64) (id string, body []byte) {
	if content, ok := v.r.supersededAfter(retainedTier, ordinal, index); ok {
		in := binread.New(content)
		id = string(in.Bytes(RefBytesMax))

		return id, in.Rest()
	}

	if d := v.Document(ordinal); d != nil && d.Kind == DocumentTier {
		return d.ID, d.Body
	}

	return "", nil
}

// ProjectAt returns p with the time zone, defaults, stacking rules, shipping and fees that it had at a
// catalog index.
func (v View) ProjectAt(p *Project, index uint64) (*Project, error) {
	content, ok := v.r.supersededAfter(retainedProject, p.Ordinal, index)
	if !ok {
		return p, nil
	}

	var settings pricingSettings
	if err := unmarshal(content, &settings); err != nil {
		return nil, fmt.Errorf("%w: retained settings: %w", ErrUnreadable, err)
	}

	then := *p
	then.TimeZone, then.Defaults, then.Stacking = settings.TimeZone, settings.Defaults, settings.Stacking
	then.Shipping, then.Fees = settings.Shipping, settings.Fees

	return &then, nil
}
