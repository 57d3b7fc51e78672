package migrate

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/shard/tables"
)

// sequences implements core.Sequences.
type sequences struct {
	*tables.Joining
	merger *merger
}

// EventCursor implements core.Sequences. A cursor has a hash of the logs' generations, then the last
// sequence that was read of the catalog and of each log. Dropping what follows repeats a partly read record.
func (s sequences) EventCursor(text string) string {
	signer := lists.New(&core.Core{Secret: s.merger.catalog.Cluster().Derived()}, nil, nil)

	body, err := signer.OpenCursor(new(core.Call), lists.CursorEvents, text)
	if err != nil {
		return text
	}

	r := binread.New(body)
	mark, catalogSeq := r.Uvarint(), r.Uvarint()

	var generations uint64

	read := make([]uint64, len(s.merger.logs))
	for i, g := range s.merger.logs {
		generations = generations*31 + uint64(g.State.Generation())
		read[i] = r.Uvarint()
	}

	if !r.Ok() || mark != generations {
		return text
	}

	merged := binary.AppendUvarint(nil, uint64(s.merger.logs[0].State.Generation()))
	merged = binary.AppendUvarint(merged, catalogSeq)
	merged = binary.AppendUvarint(merged, s.After(read))

	return signer.SignCursor(lists.CursorEvents, merged)
}
