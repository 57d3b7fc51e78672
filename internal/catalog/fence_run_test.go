package catalog

import "testing"

func TestRunOfChangesRaisesOneSoftFence(t *testing.T) {
	m := newShop(t)
	m.version = Format7

	for change := 1; change <= runChangesMin; change++ {
		m.now += runGapMillisMax
		m.putEmpty(DocumentProduct)
		m.wantSoftFence(m.index, change == runChangesMin)
	}

	opened := m.index

	// Neither a restart nor a pause ends the run.
	m.c = restored(t, m.c)
	m.now += 100 * runGapMillisMax
	m.putEmpty(DocumentProduct)
	m.wantSoftFence(opened, true)

	if got := m.c.View().ChangeRun(1); got != runChangesMin+1 {
		t.Errorf("changes = %d, want %d", got, runChangesMin+1)
	}

	for range 2 { // two leaders can overlap
		m.ok(&EndChangeRun{Project: 1})
		m.wantSoftFence(opened, false)
	}

	m.putEmpty(DocumentProduct)
	m.wantSoftFence(m.index, false)
}

func TestChangesThatOpenNoRun(t *testing.T) {
	for name, gap := range map[string]int64{"simultaneous": 0, "occasional": runGapMillisMax + 1} {
		t.Run(name, func(t *testing.T) {
			m := newShop(t)
			m.version = Format7

			for range 2 * runChangesMin {
				m.now += gap
				m.putEmpty(DocumentProduct)
				m.wantSoftFence(m.index, false)
			}
		})
	}
}

func TestRunsNeedFormat7(t *testing.T) {
	m := newShop(t)
	m.version = Format6

	for range 2 * runChangesMin {
		m.now++
		m.putEmpty(DocumentProduct)
		m.wantSoftFence(m.index, false)
	}

	fence, _ := m.c.View().r.softFences.Get(key32(1))

	var released struct{ Project, Index, Import uint64 }

	stored, err := marshal(fence)
	if err != nil {
		t.Fatal(err)
	}

	if err := unmarshal(stored, &released); err != nil {
		t.Errorf("v1.5.0 cannot read the fence: %v", err)
	}

}

func everyRunCommand() []Body { return []Body{&EndChangeRun{Project: 1}} }

func TestRunGoldens(t *testing.T) {
	goldenCommands(t, "run.txt", everyRunCommand())
}
