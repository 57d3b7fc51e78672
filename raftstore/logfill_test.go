package raftstore

import (
	"bytes"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

func TestFilledWALKeepsEveryByte(t *testing.T) {
	t.Parallel()

	rng, files := suite.Rand(t), &logFiles{FS: vfs.NewMem()}
	file, err := files.Create("000001.log", vfs.WriteCategoryUnspecified)
	if err != nil {
		t.Fatal(err)
	}

	var want []byte
	for len(want) < 8*fillBytes {
		record := bytes.Repeat([]byte{byte(1 + rng.IntN(255))}, rng.IntN(2*fillWriteMax))
		want = append(want, record...)
		if _, err := file.Write(record); err != nil {
			t.Fatal(err)
		}
	}

	got, err := durable.ReadFile(files, "000001.log")
	if err != nil || !bytes.Equal(bytes.TrimRight(got, "\x00"), want) {
		t.Errorf("the file is not the written bytes followed by zeros; error: %v", err)
	}
}

func TestRecoveryFromFilledWALs(t *testing.T) {
	t.Parallel()

	rng, mem := suite.Rand(t), vfs.NewCrashableMem()
	node := start(t, testConfig(t, mem, nil))

	filled := 0
	for id := 1; id <= 6000; id++ {
		mustPropose(t, node, uint64(id))
		if id%400 != 0 {
			continue
		}

		disk := mem.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 50, RNG: rng})
		end, err := readLogEnd(disk, "data/log")
		if err != nil || end.lost {
			t.Fatalf("after %d entries: end = %+v, error = %v", id, end, err)
		}
		if info, err := disk.Stat(end.path); err == nil && info.Size() > end.intact+fillPieceBytes {
			filled++
		}

		restarted := start(t, testConfig(t, disk, nil))
		if got := restarted.ledger.size(); got != id {
			t.Errorf("entries after a crash = %d, want %d", got, id)
		}
		mustClose(t, restarted)
	}

	if filled == 0 {
		t.Error("no crash left a filled file")
	}
}
