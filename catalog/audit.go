package catalog

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
)

// The journal is the audit log: from the second version of the log on, a record says who has made the
// change and what was there before, and is chained to the record before it. Nobody can change one, or
// leave one out, without changing all that follow; whoever has kept a later one notices.

// ActorStaff marks an actor that is a member of the staff; the rest is the ordinal of her document.
const ActorStaff = 1 << 31

// Change is what became of a field. What was not there, or is not recorded, is left out.
type Change struct {
	Field  string          `json:"field"`
	Before json.RawMessage `json:"before,omitempty"`
	After  json.RawMessage `json:"after,omitempty"`
}

const (
	// auditVersion is the active version of the log from which on records are sealed: older nodes do not.
	auditVersion = 2
	// membersVersion is the one from which on a long object is recorded by its members that have changed, and what
	// was in force before is left out.
	membersVersion = 3
	// ChangesMax is more than any object has fields.
	ChangesMax = 64
	// changeBytesMax bounds a value: the record says what was changed, and does not keep it.
	changeBytesMax = 512
)

// formerField has secrets of a webhook that go on to sign, and terms of a campaign that older codes keep.
const formerField = "former"

// hiddenFields say nothing of what somebody did, or would tell a secret.
var hiddenFields = [...]string{"id", "ordinal", "project", "kind", "created", "updated", "version",
	"token", "previous", "previous_until", "ended", "password", "link", "factor", "step", "backup", "digest", "secret", "from",
	"maker", "asker", "person", "decider"}

// auditedDocuments are the kinds whose values are recorded. Others may hold customers: of these the names of
// fields are, so that a customer can be erased.
var auditedDocuments = [...]DocumentKind{DocumentBranch, DocumentTill, DocumentProduct, DocumentSKU, DocumentCategory, DocumentSchema, DocumentTier, DocumentStack,
	DocumentReward, DocumentEarningRule, DocumentAssignment, DocumentTerms, DocumentStaff, DocumentMailText, DocumentWebhook, DocumentSink, DocumentSource,
	DocumentAutomations, DocumentLoyaltyTier, DocumentRequest, DocumentKept}

// Note records what a shard did, or a customer's change: what no command of the catalog says.
type Note struct {
	Project uint32   `json:"project"`
	Event   string   `json:"event"` // as "voucher.balance_changed"
	Object  string   `json:"object"`
	Changes []Change `json:"changes,omitempty"`
	// Of is the id of the change, by which one finds whether it was noted.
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
	c.that(len(b.Changes) <= ChangesMax, "changes", "too many")
	for i := range b.Changes {
		c.text("changes.field", b.Changes[i].Field, 1, RefBytesMax)
		c.that(len(b.Changes[i].Before) <= changeBytesMax && len(b.Changes[i].After) <= changeBytesMax, "changes", "too long")
	}
	return c.err
}

func (b *Note) apply(x *txn) Reply {
	if x.project(b.Project) == nil {
		return refuse(coupon.ResourceNotFound)
	}
	x.record(b.Event, b.Project, b.Object, summary{Of: b.Of})
	x.recorded(x.next.lastSeq).Changes = b.Changes
	return x.done(b.Object, 0)
}

// recorded returns a record that this command has made: nobody else reads it yet.
func (x *txn) recorded(seq uint64) *Record {
	r, _ := x.next.journal.at(key64(seq))
	return r
}

// seal completes what the command has recorded.
func (x *txn) seal(before *root) {
	for seq := before.lastSeq + 1; seq <= x.next.lastSeq; seq++ {
		r := x.recorded(seq)
		if d, ok := x.next.documentIDs.get(r.Object); ok && d.Kind == DocumentStaffSession {
			r.Actor = d.Parent | ActorStaff // who signs in is known only then
		}
		if r.By = x.next.actorName(r.Actor, before); r.Changes == nil {
			old, now := before.fieldsOf(r.Object), x.next.fieldsOf(r.Object)
			if x.version >= membersVersion {
				delete(old, formerField)
				delete(now, formerField)
			}
			r.Changes = changesBetween(old, now, x.version >= membersVersion)
		}
		last, _ := x.next.journal.at(key64(seq - 1))
		r.Chain = r.chained(last)
	}
}

// actorName is who an actor is now; a record keeps it for when the actor has gone.
func (r *root) actorName(actor uint32, before *root) string {
	if actor&ActorStaff != 0 {
		for _, state := range []*root{r, before} { // who has deleted herself was there before
			if d, ok := state.documents.at(key32(actor &^ ActorStaff)); ok {
				return d.Key
			}
		}
		return ""
	}
	if k, ok := r.keys.at(key32(actor)); ok {
		if k.Name != "" {
			return k.Name
		}
		return k.AppID
	}
	return ""
}

// fieldsOf are the fields of an object, by its public id; nil where there is none.
func (r *root) fieldsOf(id string) map[string]json.RawMessage {
	var object any
	recorded := true
	if p, ok := r.projectIDs.get(id); ok {
		object = p
	} else if k, ok := r.keyIDs.get(id); ok {
		object = k
	} else if m, ok := r.campaignIDs.get(id); ok {
		object = m
	} else if rule, ok := r.ruleIDs.get(id); ok {
		now := *rule
		now.Earlier = nil // the log has them as changes
		object = &now
	} else if d, ok := r.documentIDs.get(id); ok && d.Kind != DocumentStaffSession {
		object, recorded = d, slices.Contains(auditedDocuments[:], d.Kind)
	} else {
		return nil
	}
	fields := fieldsIn(mustMarshal(object))
	if body, ok := fields["body"]; ok {
		delete(fields, "body")
		delete(fields, "parent") // numbers that mean nothing outside
		delete(fields, "campaign")
		maps.Copy(fields, fieldsIn(body))
	}
	for _, hidden := range hiddenFields {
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

// hashMark begins what stands for a value that is compared, and not recorded.
const hashMark = "#"

// fieldsIn reads an object; what is none has no fields.
func fieldsIn(text []byte) map[string]json.RawMessage {
	fields := map[string]json.RawMessage{}
	if json.Unmarshal(text, &fields) != nil {
		return map[string]json.RawMessage{}
	}
	return fields
}

// changesBetween lists the fields that differ, by name. byMembers goes into objects that are too long for that.
func changesBetween(before, after map[string]json.RawMessage, byMembers bool) (changes []Change) {
	all := map[string]json.RawMessage{}
	maps.Copy(all, before)
	maps.Copy(all, after)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		was, is := before[name], after[name]
		switch {
		case string(was) == string(is) || len(changes) == ChangesMax:
		case byMembers && max(len(was), len(is)) > changeBytesMax && isObject(was) && isObject(is):
			for _, c := range changesBetween(fieldsIn(was), fieldsIn(is), true) {
				if c.Field = name + "." + c.Field; len(changes) < ChangesMax {
					changes = append(changes, c)
				}
			}
		default:
			changes = append(changes, Change{name, recordedValue(was), recordedValue(is)})
		}
	}
	return changes
}

// NewChange is a change for a Note. A value that is too long is given by its length.
func NewChange(field string, before, after json.RawMessage) Change {
	return Change{field, recordedValue(before), recordedValue(after)}
}

// isObject reports a value that has members, or is not there.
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

// chained is the SHA-256 over the chain up to the record before, and this record.
func (r *Record) chained(before *Record) Digest256 {
	h := sha256.New()
	if before != nil {
		link := before.Chain
		if link == (Digest256{}) { // from before there was a chain
			link = sha256.Sum256(mustMarshal(before))
		}
		h.Write(link[:])
	}
	own := *r
	own.Chain = Digest256{}
	h.Write(mustMarshal(&own))
	return Digest256(h.Sum(nil))
}

// VerifyChain reports what is wrong with a record that follows another one in the journal; nil is the
// beginning of what is known.
func (r *Record) VerifyChain(before *Record) error {
	switch {
	case before == nil:
		return nil
	case r.Seq != before.Seq+1:
		return fmt.Errorf("entry %d follows entry %d: some are missing", r.Seq, before.Seq)
	case r.Chain == (Digest256{}) && before.Chain != (Digest256{}):
		return fmt.Errorf("entry %d is not chained", r.Seq)
	case r.Chain != (Digest256{}) && r.Chain != r.chained(before):
		return fmt.Errorf("entry %d, or the one before it, was changed", r.Seq)
	}
	return nil
}

// Text is the record as it is chained.
func (r *Record) Text() []byte { return mustMarshal(r) }

// ReadRecord reads what Text has written.
func ReadRecord(text []byte) (*Record, error) {
	r := new(Record)
	if err := unmarshal(text, r); err != nil {
		return nil, fmt.Errorf("not an audit log entry: %w", err)
	}
	return r, nil
}

// JournalBefore visits the records below a sequence, the newest first; 0 begins with the last.
func (v View) JournalBefore(before uint64, visit func(*Record) bool) {
	if before == 0 || before > v.r.lastSeq {
		before = v.r.lastSeq + 1
	}
	v.r.journal.down(key64(before-1), func(_ []byte, r *Record) bool { return visit(r) })
}
