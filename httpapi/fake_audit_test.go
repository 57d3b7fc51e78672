package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
)

func (f *fake) AuditRecords(_ context.Context, after uint64) ([][]byte, error) {
	return [][]byte{[]byte(`{"seq":8}`), []byte(`{"seq":9}`)}, f.saw(engine.Call{}, "AuditRecords", after)
}
