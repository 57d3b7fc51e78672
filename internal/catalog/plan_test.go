package catalog

import (
	"encoding/binary"
	"encoding/json"
	"hash/crc32"
	"testing"
)

// everyPlan stores and applies a plan that has each kind of change.
func everyPlan() []Body {
	const changes = `[
		{"create":{"project":1,"name":"Tea","source_id":"P-1","campaign_type":"PROMOTION","type":"STATIC",
			"voucher":{"type":"DISCOUNT_VOUCHER","quantity":-1}},"tier":{"body":{"hierarchy":1}}},
		{"update":{"project":1,"campaign":1,"basis":1005,"source_id":"P-2"},"enabled":false,"end_now":true,
			"tier":{"document":3,"basis":1005,"body":{"hierarchy":2}}}]`

	return []Body{
		&PutDocument{Project: 1, Kind: DocumentPlan, Body: json.RawMessage("{}")},
		&PutDocument{Project: 1, Kind: DocumentPlanPage, Parent: 1, Body: mustMarshal(planPage{PlanChanges, storedGzip(changes)})},
		&ApplyPlan{Project: 1, Plan: 1, Basis: 1003, Job: newJob("PLAN")},
	}
}

// storedGzip does not compress, so the goldens are independent of Go's compressor.
func storedGzip(text string) []byte {
	le := binary.LittleEndian

	out := []byte{0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff, 1}
	out = le.AppendUint16(le.AppendUint16(out, uint16(len(text))), ^uint16(len(text)))
	out = le.AppendUint32(append(out, text...), crc32.ChecksumIEEE([]byte(text)))

	return le.AppendUint32(out, uint32(len(text)))
}

func TestPlanGoldens(t *testing.T) {
	goldenCommands(t, "plan.txt", everyPlan())
	goldenSnapshotOf(t, Format6, "plan.bin", append(everyCommand()[:3], everyPlan()...))
}
