package catalog

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// The journal is the audit log. From log version 2, each record holds its actor and previous values
// and is hash-chained to its predecessor. A copy of any later record exposes tampering or
// omissions.

// ActorStaff flags an actor as a team member. The other bits are the ordinal of the member's
// document.
const ActorStaff = 1 << 31

// Change is a changed field. Absent and unrecorded values are omitted.
type Change struct {
	Field  string          `json:"field"`
	Before json.RawMessage `json:"before,omitempty"`
	After  json.RawMessage `json:"after,omitempty"`
}

const (
	// auditVersion is the first log version with chained records.
	auditVersion = 2
	// membersVersion is the first log version that diffs long objects by member and omits
	// formerField.
	membersVersion = 3
	// ChangesMax bounds the changes in a record. It exceeds any object's field count.
	ChangesMax = 64
	// changeBytesMax is the longest value recorded verbatim.
	changeBytesMax = 512
)

// formerField holds a webhook's previous secrets or a campaign's previous terms.
const formerField = "former"

// redactedFields are bookkeeping fields and secrets, which are never audited.
var redactedFields = [...]string{"id", "ordinal", "project", "kind", "created", "updated", "version",
	"token", "previous", "previous_until", "ended", "password", "link", "factor", "step", "backup", "digest", "secret", "from",
	"maker", "asker", "person", "decider"}

// auditedDocuments are the kinds whose values are recorded. Others may contain customer data, which
// must remain erasable, so only their field names are recorded.
var auditedDocuments = [...]DocumentKind{DocumentBranch, DocumentTill, DocumentProduct, DocumentSKU, DocumentCategory, DocumentSchema, DocumentTier, DocumentStack,
	DocumentReward, DocumentEarningRule, DocumentAssignment, DocumentTerms, DocumentStaff, DocumentMailText, DocumentWebhook, DocumentSink, DocumentSource,
	DocumentAutomations, DocumentLoyaltyTier, DocumentRequest, DocumentKept}

// Note adds an audit record for a change outside the catalog, such as to a code or customer.
type Note struct {
	Project uint32   `json:"project"`
	Event   string   `json:"event"` // for example "voucher.balance_changed"
	Object  string   `json:"object"`
	Changes []Change `json:"changes,omitempty"`
	// Of is the ID of the change, for detecting whether it was already recorded.
	Of string `json:"of,omitempty"`
}

func (*Note) kind() Kind                { return KindNote }
func (b *Note) scope() (uint32, string) { return b.Project, b.Event }

func (b *Note) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.word("event", b.Event)
	c.text("object", b.Object, 1, RefBytesMax)
	c.text("of", b.Of, 0, RefBytesMax)
	c.require(len(b.Changes) <= ChangesMax, "changes", "too many")
	for i := range b.Changes {
		c.text("changes.field", b.Changes[i].Field, 1, RefBytesMax)
		c.require(len(b.Changes[i].Before) <= changeBytesMax && len(b.Changes[i].After) <= changeBytesMax, "changes", "too long")
	}
	return c.err
}

func (b *Note) apply(x *txn) Reply {
	if x.project(b.Project) == nil {
		return reject(coupon.ResourceNotFound)
	}
	x.record(b.Event, b.Project, b.Object, summary{Of: b.Of})
	x.recorded(x.next.lastSeq).Changes = b.Changes
	return x.done(b.Object, 0)
}

// recorded returns a record of this command, which is unpublished and may be modified.
func (x *txn) recorded(seq uint64) *Record {
	r, _ := x.next.journal.Get(seq)
	return r
}

// seal adds actor names, changes and chain hashes to the command's records.
func (x *txn) seal(before *root) {
	for seq := before.lastSeq + 1; seq <= x.next.lastSeq; seq++ {
		r := x.recorded(seq)
		if d, ok := x.next.documentIDs.Get(r.Object); ok && d.Kind == DocumentStaffSession {
			r.Actor = d.Parent | ActorStaff // a sign-in has no actor beforehand
		}
		if r.By = x.next.actorName(r.Actor, before); r.Changes == nil {
			old, now := before.fieldsOf(r.Object), x.next.fieldsOf(r.Object)
			if x.version >= membersVersion {
				delete(old, formerField)
				delete(now, formerField)
			}
			r.Changes = changesBetween(old, now, x.version >= membersVersion)
		}
		last, _ := x.next.journal.Get(seq - 1)
		r.Chain = r.chainHash(last)
	}
}

// actorName returns the actor's current name, which records keep after the actor is deleted.
func (r *root) actorName(actor uint32, before *root) string {
	if actor&ActorStaff != 0 {
		for _, state := range []*root{r, before} { // a member may have deleted their own account
			if d, ok := state.documents.Get(key32(actor &^ ActorStaff)); ok {
				return d.Key
			}
		}
		return ""
	}
	if k, ok := r.keys.Get(key32(actor)); ok {
		if k.Name != "" {
			return k.Name
		}
		return k.AppID
	}
	return ""
}

// fieldsOf returns the auditable fields of the object with a public ID, or nil.
func (r *root) fieldsOf(id string) map[string]json.RawMessage {
	var object any
	recorded := true
	if p, ok := r.projectIDs.Get(id); ok {
		object = p
	} else if k, ok := r.keyIDs.Get(id); ok {
		object = k
	} else if m, ok := r.campaignIDs.Get(id); ok && m.Deleted == 0 {
		object = m
	} else if rule, ok := r.ruleIDs.Get(id); ok {
		now := *rule
		now.Earlier = nil // already recorded as changes
		object = &now
	} else if d, ok := r.documentIDs.Get(id); ok && d.Kind != DocumentStaffSession {
		object, recorded = d, slices.Contains(auditedDocuments[:], d.Kind)
	} else {
		return nil
	}
	fields := fieldsIn(mustMarshal(object))
	if body, ok := fields["body"]; ok {
		delete(fields, "body")
		delete(fields, "parent") // internal ordinals
		delete(fields, "campaign")
		maps.Copy(fields, fieldsIn(body))
	}
	for _, hidden := range redactedFields {
		delete(fields, hidden)
	}
	if !recorded {
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			sum := sha256.Sum256(fields[name])
			fields[name] = json.RawMessage(hashMark + fmt.Sprintf("%x", sum))
		}
	}
	return fields
}

// hashMark prefixes the hash of a value that is compared but not recorded.
const hashMark = "#"

// fieldsIn decodes a JSON object. Other values yield an empty map.
func fieldsIn(text []byte) map[string]json.RawMessage {
	fields := map[string]json.RawMessage{}
	if json.Unmarshal(text, &fields) != nil {
		return map[string]json.RawMessage{}
	}
	return fields
}

// changesBetween lists differing fields by name. byMembers recurses into long objects.
func changesBetween(before, after map[string]json.RawMessage, byMembers bool) (changes []Change) {
	all := map[string]json.RawMessage{}
	maps.Copy(all, before)
	maps.Copy(all, after)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		prev, is := before[name], after[name]
		switch {
		case string(prev) == string(is) || len(changes) == ChangesMax:
		case byMembers && max(len(prev), len(is)) > changeBytesMax && isObject(prev) && isObject(is):
			for _, c := range changesBetween(fieldsIn(prev), fieldsIn(is), true) {
				if c.Field = name + "." + c.Field; len(changes) < ChangesMax {
					changes = append(changes, c)
				}
			}
		default:
			changes = append(changes, Change{name, recordedValue(prev), recordedValue(is)})
		}
	}
	return changes
}

// NewChange returns a Change for a Note, replacing oversized values with their length.
func NewChange(field string, before, after json.RawMessage) Change {
	return Change{field, recordedValue(before), recordedValue(after)}
}

// isObject reports whether value is an object or absent.
func isObject(value json.RawMessage) bool { return len(value) == 0 || value[0] == '{' }

func recordedValue(value json.RawMessage) json.RawMessage {
	switch {
	case strings.HasPrefix(string(value), hashMark):
		return nil
	case len(value) > changeBytesMax:
		return mustMarshal(fmt.Sprintf("%d bytes", len(value)))
	}
	return value
}

// chainHash returns the SHA-256 of the previous chain hash and r.
func (r *Record) chainHash(before *Record) Digest256 {
	h := sha256.New()
	if before != nil {
		link := before.Chain
		if link == (Digest256{}) { // predates chaining
			link = sha256.Sum256(mustMarshal(before))
		}
		h.Write(link[:])
	}
	own := *r
	own.Chain = Digest256{}
	h.Write(mustMarshal(&own))
	return Digest256(h.Sum(nil))
}

// VerifyChain checks that r directly follows before and that the chain is intact. A nil before
// starts the chain.
func (r *Record) VerifyChain(before *Record) error {
	switch {
	case before == nil:
		return nil
	case r.Seq != before.Seq+1:
		return fmt.Errorf("entry %d follows entry %d: some are missing", r.Seq, before.Seq)
	case r.Chain == (Digest256{}) && before.Chain != (Digest256{}):
		return fmt.Errorf("entry %d is not chained", r.Seq)
	case r.Chain != (Digest256{}) && r.Chain != r.chainHash(before):
		return fmt.Errorf("entry %d, or the one before it, was changed", r.Seq)
	}
	return nil
}

// Text returns the record's canonical JSON.
func (r *Record) Text() []byte { return mustMarshal(r) }

// ReadRecord decodes the output of Record.Text.
func ReadRecord(text []byte) (*Record, error) {
	r := new(Record)
	if err := unmarshal(text, r); err != nil {
		return nil, fmt.Errorf("not an audit log entry: %w", err)
	}
	return r, nil
}

// JournalBefore visits the records below a sequence, newest first. 0 starts at the end.
func (v View) JournalBefore(before uint64, visit func(*Record) bool) {
	if before == 0 || before > v.r.lastSeq {
		before = v.r.lastSeq + 1
	}
	v.r.journal.Descend(before-1, func(_ uint64, r *Record) bool { return visit(r) })
}
