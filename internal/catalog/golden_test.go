package catalog

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"flag"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
)

// -rewrite writes the goldens; the diff is reviewed. What a release has written is
// snapshot.
var rewrite = flag.Bool("rewrite", false, "rewrite the golden files")

// everyCommand has one command of each kind with every field set. They can be
// applied in this order to an empty catalog.
func everyCommand() []Body {
	job := newJob("GENERATE")
	return []Body{
		&Init{ID: "test", Secret: testSecret(), Slots: coupon.Slots, Shards: 4, Currency: "USD"},
		&CreateProject{Name: "default", Currency: "JPY", CaseSensitive: true, CodeVersion: 1, IdempotencySource: "header", RollbackWindow: 86_400_000},
		&CreateKey{Project: 1, AppID: "app", Name: "till <1>", Class: ServerKey, Role: "admin", Scopes: []string{"redeem", "issue"}, Token: Digest256{1, 2}, Expires: math.MaxInt64},
		&RotateKey{Project: 1, Key: 1, Token: Digest256{3}, PreviousUntil: math.MaxInt64},
		&CreateCampaign{
			Project: 1, Name: "Sommer ☀ & Söhne", Description: "d", CampaignType: "DISCOUNT_COUPONS", Type: "STATIC",
			Category: "c", CategoryID: "cat_1", Start: 1, End: 2, Inactive: true, Protected: true,
			Metadata: json.RawMessage(`{"b":[1.50,"<&>"],"a":null}`), VouchersCount: 10, Job: &job,
			Voucher: VoucherSpec{
				Type: "GIFT_VOUCHER", Discount: []byte{0, 255}, GiftAmount: 500, GiftEffect: "APPLY_TO_ORDER", Currency: "EUR",
				Quantity: Unlimited, PerCustomer: 3, HolderOnly: true, CodeConfig: json.RawMessage(`{"pattern":"S-####"}`),
			},
		},
		&UpdateProject{Project: 1, Name: Set("shop"), IdempotencySource: Set("tracking_id"), RollbackWindow: Clear[int64](), Active: Set(false)},
		&UpdateCampaign{
			Project: 1, Campaign: 1, Name: Set("Winter"), Description: Clear[string](), Type: Set("AUTO_UPDATE"),
			Category: Clear[string](), CategoryID: Set("cat_2"), Start: Set[int64](5), End: Clear[int64](), Protected: Set(false),
			Metadata: Set(json.RawMessage(`{"a":1,"b":null}`)),
			Voucher: VoucherPatch{
				Discount: Set([]byte{9}), GiftAmount: Set[int64](7), GiftEffect: Clear[string](), Currency: Set("USD"),
				Quantity: Set[int64](2), PerCustomer: Clear[int64](), HolderOnly: Set(false), CodeConfig: Clear[json.RawMessage](),
			},
		},
		&SetCampaignEnabled{Project: 1, Campaign: 1, Enabled: true},
		&FenceDone{Fence{Scope: ProjectFence, Ordinal: 1, Index: 1 << 40}},
		&PutJob{Project: 1, Campaign: 1, NewJob: newJob("IMPORT")},
		&JobProgress{Project: 1, Job: 2, Total: 30, Created: 5, Failed: 1},
		&JobFinish{Project: 1, Job: 2, Status: JobFailed, Total: 30, Created: 6, Failed: 2, Error: "spool_unreadable",
			Failures: []Failure{{Row: 3, Code: "A", Reason: "duplicate_found"}, {Reason: "invalid_code"}}},
		&RevokeKey{Project: 1, Key: 1, PreviousOnly: true},
		&DeleteCampaign{Project: 1, Campaign: 1, Job: &job},
		&SetGeneration{Generation: 0xfedc},
	}
}

// everySetting has the commands that say something of limits, reservations and stacks.
// They came after everyCommand, whose bytes stay as they are: a log and a snapshot from
// before are read as ever.
func everySetting() []Body {
	daily := Limit{Scope: "per_identifier", Identifier: "device", Period: "day", Measure: "redemptions", Most: 3}
	budget := Limit{Scope: "per_campaign", Measure: "discount_amount", Most: money.AmountMax}
	campaign := newCampaign("limited")
	campaign.Limits, campaign.TimeZone, campaign.SessionSeconds = []Limit{daily, budget}, "Pacific/Kiritimati", 600
	return []Body{
		campaign,
		&UpdateCampaign{Project: 1, Campaign: 1, Limits: Set([]Limit{budget}), TimeZone: Set("Asia/Tokyo"), SessionSeconds: Set[int64](60)},
		&UpdateCampaign{Project: 1, Campaign: 1, Limits: Clear[[]Limit](), TimeZone: Clear[string](), SessionSeconds: Clear[int64]()},
		&UpdateCampaign{Project: 1, Campaign: 1, Limits: Set([]Limit{daily})},
		&UpdateProject{Project: 1, TimeZone: Set("America/Argentina/ComodRivadavia"), SessionsPerCustomer: Set[int64](5), Stacking: StackingPatch{
			Redeemables: Set[int64](10), Applicable: Set[int64](5), PerCategory: Set[int64](2), Exclusive: Set[int64](1),
			ExclusivePerCategory: Set[int64](1), ExclusiveCategories: Set([]string{"sale"}), JointCategories: Set([]string{"cards", "ü"}),
			Mode: Set("PARTIAL"), Sorting: Set("CATEGORY_HIERARCHY"), Hierarchy: Set([]string{"sale", "cards"}),
		}},
		&UpdateProject{Project: 1, Stacking: StackingPatch{Applicable: Clear[int64](), ExclusiveCategories: Clear[[]string](), Mode: Clear[string]()}},
	}
}

// everyAccess has what came after v1.0.0 about keys and what signs for them.
func everyAccess() []Body {
	second, third := newKey("second"), newKey("third")
	return []Body{
		second, third,
		&RotateKey{Project: 1, Key: 2, Token: Digest256{4}, PreviousUntil: math.MaxInt64, NoteEnded: true},
		&RotateKey{Project: 1, Key: 2, Token: Digest256{5}, PreviousUntil: math.MaxInt64, NoteEnded: true},
		&RevokeKey{Project: 1, Key: 2, LeaveOne: "admin"},
		&SetSigningKey{Key: Secret{7, 8, 9}, SecretUntil: startMillis + 900_000},
	}
}

// everyRule has what came with validation rules.
func everyRule() []Body {
	definition := json.RawMessage(`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[5000]}}}}`)
	plain, demanding := newCampaign("plain"), newCampaign("demanding")
	demanding.Rule, demanding.Schedule = 1, json.RawMessage(`{"validity_day_of_week":[1]}`)
	return []Body{
		&CreateRule{Project: 1, Name: "from 50 ☀", Definition: definition},
		&CreateRule{Project: 1, Definition: definition},
		plain, demanding,
		&AssignRule{Project: 1, Rule: 2, Campaign: 1},
		&AssignRule{Project: 1, Rule: 1, Campaign: 1},
		&UpdateRule{Project: 1, Rule: 2, Basis: 1004, Name: "new", Definition: definition},
		&UnassignRule{Project: 1, Campaign: 1, Assignment: testID(coupon.PrefixRuleAssignment, 1007)},
		&DeleteRule{Project: 1, Rule: 2},
	}
}

// everyDocument has what came with documents.
func everyDocument() []Body {
	body := json.RawMessage(`{"name":"Shoe ☀","price":5000}`)
	return []Body{
		newCampaign("plain"),
		&PutDocument{Project: 1, Kind: DocumentProduct, Key: "shoe", Body: body, Fence: ProjectFence},
		&PutDocument{Project: 1, Kind: DocumentSKU, Key: "shoe-42", Parent: 1, Body: body},
		&PutDocument{Project: 1, Kind: DocumentTier, Campaign: 1, Body: body, Fence: CampaignFence},
		&PutDocument{Project: 1, Kind: DocumentProduct, Document: 1, Basis: 1004, Key: "boot", Body: json.RawMessage(`{}`)},
		&DeleteDocument{Project: 1, Kind: DocumentTier, Document: 3, Fence: CampaignFence},
	}
}

// everyPut has what came with many documents in one command.
func everyPut() []Body {
	body := json.RawMessage(`{"name":"ü"}`)
	return []Body{
		&PutDocuments{Project: 1, Fence: ProjectFence, Documents: []DocumentEntry{
			{Kind: DocumentSegment, Key: "vip", Body: body},
			{Kind: DocumentMembers, Within: 1, Body: body},
			{Kind: DocumentProduct, Body: body},
		}},
		&PutDocuments{Project: 1, Documents: []DocumentEntry{
			{Kind: DocumentProduct, Document: 3, Basis: 1003, Key: "shoe", Body: body},
			{Kind: DocumentSKU, Parent: 3, Body: body},
		}},
	}
}

// everyPublicKey has what came with keys for shoppers' browsers.
func everyPublicKey() []Body {
	key, campaign := newKey("shop"), newCampaign("poster")
	key.Class, campaign.PublicCodes = ClientKey, true
	return []Body{
		key, campaign,
		&UpdateCampaign{Project: 1, Campaign: 1, PublicCodes: Set(false)},
		&UpdateProject{Project: 1, PublicKeys: PublicKeysPatch{Origins: Set([]string{"https://shop.example", "http://localhost:3000"}), Allow: Set([]string{"redeem"})}},
		&UpdateProject{Project: 1, PublicKeys: PublicKeysPatch{Allow: Clear[[]string]()}},
	}
}

// everyFile has what came with campaigns that an import makes.
func everyFile() []Body {
	plain, demanding := newCampaign("plain"), newCampaign("demanding ☀")
	demanding.Rule = 1
	return []Body{
		&CreateRule{Project: 1, Definition: json.RawMessage(`{"rules":{}}`)},
		&PutJob{Project: 1, Campaigns: []CreateCampaign{*plain, *demanding}, NewJob: newJob("IMPORT")},
	}
}

// everyNote has what came with the audit log.
func everyNote() []Body {
	return []Body{
		&Note{Project: 1, Event: "voucher.balance_changed", Object: "v_1", Changes: []Change{{Field: "balance", Before: json.RawMessage("1"), After: json.RawMessage("2")}, {Field: "ü <"}}},
		&Note{Project: 1, Event: "voucher.balance_changed", Object: "v_1", Of: "vtx_1"},
		&UpdateProject{Project: 1, Name: Set("shop <ü>")},
	}
}

// everyCancel has what came with jobs that are cancelled.
func everyCancel() []Body {
	return []Body{
		&PutJob{Project: 1, NewJob: newJob("IMPORT")},
		&CancelJob{Project: 1, Job: 1},
	}
}

// everyNarrow has what came with keys that may do less.
func everyNarrow() []Body {
	k := newKey("narrow")
	k.Role, k.Scopes, k.Networks = "CHECKOUT", []string{"try:read"}, []string{"192.0.2.0/24"}
	return []Body{k}
}

func testID(prefix string, index uint64) string {
	return coupon.NewSecret(testSecret()).FormatCatalogID(prefix, index)
}

func goldenHeader(i int) Header {
	h := Header{
		NotAfter: math.MaxInt64, Key: coupon.Hash{Hi: 0x0102030405060708, Lo: 0x1112131415161718 + uint64(i)},
		FingerprintVersion: 1, Fingerprint: 0x2122232425262728,
	}
	if i == 4 {
		h.Flags, h.Actor = FlagMinted, 1
	}
	return h
}

// Bytes in a log are read by every later version: a change here is a new command
// version, never an edit of the golden.
func TestCommandGoldens(t *testing.T) {
	goldenCommands(t, "commands.txt", everyCommand())
	goldenCommands(t, "settings.txt", everySetting())
	goldenCommands(t, "access.txt", everyAccess())
	goldenCommands(t, "rules.txt", everyRule())
	goldenCommands(t, "documents.txt", everyDocument())
	goldenCommands(t, "puts.txt", everyPut())
	goldenCommands(t, "public_keys.txt", everyPublicKey())
	goldenCommands(t, "files.txt", everyFile())
	goldenCommands(t, "notes.txt", everyNote())
	goldenCommands(t, "narrow.txt", everyNarrow())
	goldenCommands(t, "cancel.txt", everyCancel())
}

func goldenCommands(t *testing.T, name string, all []Body) {
	t.Helper()
	var text strings.Builder
	for i, b := range all {
		cmd, err := Encode(goldenHeader(i), b)
		if err != nil {
			t.Fatalf("%T: %v", b, err)
		}
		fmt.Fprintf(&text, "kind %d %T\n%s\n%s\n\n", b.kind(), b, hex.EncodeToString(cmd[:headerBytes]), cmd[headerBytes:])
		h, again, err := Decode(cmd)
		if err != nil || h != goldenHeader(i) {
			t.Fatalf("%T: header %+v: %v", b, h, err)
		}
		twice, err := Encode(h, again)
		if err != nil || !bytes.Equal(twice, cmd) {
			t.Fatalf("%T: decoded and encoded again it differs: %v", b, err)
		}
	}
	golden(t, name, []byte(text.String()))
}

// Every kind has a golden: a new command without one fails here.
func TestEveryKindHasAGolden(t *testing.T) {
	seen := map[Kind]bool{}
	for _, b := range slices.Concat(everyCommand(), everyAccess(), everyRule(), everyDocument(), everyPut(), everyNote(), everyCancel(), everyPlan(), everyRunCommand(), everyUpgrade()) {
		seen[b.kind()] = true
	}
	for kind := range Kind(1000) {
		if b := newBody(kind); (b != nil) != seen[kind] || (b != nil && b.kind() != kind) {
			t.Errorf("kind %d: body %T, golden %v", kind, b, seen[kind])
		}
	}
}

// Commands written by the first version must give the same state for ever, not
// only the same bytes.
func TestSnapshotGolden(t *testing.T) {
	goldenSnapshot(t, "snapshot.bin", everyCommand())
	goldenSnapshot(t, "settings.bin", append(everyCommand()[:3], everySetting()...))
	goldenSnapshot(t, "access.bin", append(everyCommand()[:3], everyAccess()...))
	goldenSnapshot(t, "rules.bin", append(everyCommand()[:3], everyRule()...))
	goldenSnapshot(t, "documents.bin", append(everyCommand()[:3], everyDocument()...))
	goldenSnapshot(t, "puts.bin", append(everyCommand()[:3], everyPut()...))
	goldenSnapshot(t, "public_keys.bin", append(everyCommand()[:3], everyPublicKey()...))
	goldenSnapshot(t, "files.bin", append(everyCommand()[:3], everyFile()...))
	goldenSnapshotOf(t, 2, "notes.bin", append(everyCommand()[:3], everyNote()...))
	goldenSnapshotOf(t, 2, "narrow.bin", append(everyCommand()[:3], everyNarrow()...))
	goldenSnapshotOf(t, 2, "cancel.bin", append(everyCommand()[:3], everyCancel()...))
}

func goldenSnapshot(t *testing.T, name string, all []Body) {
	t.Helper()
	goldenSnapshotOf(t, 1, name, all)
}

// goldenSnapshotOf is goldenSnapshot for entries of a version of the log.
func goldenSnapshotOf(t *testing.T, version uint32, name string, all []Body) {
	t.Helper()
	c := New()
	for i, b := range all {
		cmd, err := Encode(goldenHeader(i), b)
		if err != nil {
			t.Fatal(err)
		}
		replies := make([]Reply, 1)
		if err := c.Apply(uint64(1000+i), startMillis+int64(i), version, [][]byte{cmd}, replies); err != nil {
			t.Fatal(err)
		}
		if replies[0].Outcome != coupon.OK {
			t.Fatalf("%T: %v", b, replies[0].Outcome)
		}
	}
	golden(t, name, snapshotOf(t, c))
	restored(t, c)
}

func golden(t *testing.T, name string, got []byte) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if *rewrite {
		if err := os.WriteFile(path, got, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Fatalf("%s differs; got:\n%s", path, got)
	}
}
