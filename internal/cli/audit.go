package cli

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/scrip-engine/scrip/internal/catalog"
)

type auditCmd struct {
	Export auditExportCmd `cmd:"" help:"Print the audit log as hash-chained JSON lines."`
	Verify auditVerifyCmd `cmd:"" help:"Check that no audit log entry was changed or removed. Given an exported file, also compare it with the server's log."`
}

type auditExportCmd struct {
	opsConnection
	After uint64 `help:"Start after this entry number, to resume an earlier export." placeholder:"NUMBER"`
}

func (c *auditExportCmd) Run(a *app) error {
	return c.eachAudit(a.ctx, c.After, func(line []byte, _ *catalog.Record) error {
		_, err := a.out.Write(append(bytes.Clone(line), '\n'))
		return err
	})
}

type auditVerifyCmd struct {
	opsConnection
	File string `arg:"" optional:"" help:"Output of scrip audit export."`
}

func (c *auditVerifyCmd) Run(a *app) error {
	var chain auditChain
	var known *catalog.Record // last entry in the file
	if c.File != "" {
		if err := chain.readFile(c.File); err != nil {
			return fmt.Errorf("%s: %w", c.File, err)
		}
		if known = chain.last; known == nil {
			return usage(fmt.Errorf("%s has no entries", c.File))
		}
	}
	after := uint64(0)
	if known != nil {
		after = known.Seq - 1
		chain.last = nil
	}
	compared := known == nil
	err := c.eachAudit(a.ctx, after, func(_ []byte, r *catalog.Record) error {
		if !compared {
			if compared = true; r.Seq != known.Seq || r.Chain != known.Chain {
				return fmt.Errorf("entry %d of the file does not match the server, which has a different log or no longer retains the entry", known.Seq)
			}
			chain.count--
		}
		return chain.add(r)
	})
	if err == nil && !compared {
		err = fmt.Errorf("the server's log ends before entry %d, which is in the file", known.Seq)
	}
	if err != nil {
		return err
	}
	return a.show(map[string]any{"entries": chain.count, "first": chain.first, "last": chain.lastSeq()}, func(t *table) {
		t.row(fmt.Sprintf("%d entries are intact, from %d to %d.", chain.count, chain.first, chain.lastSeq()))
	})
}

// auditChain verifies the hash chain incrementally.
type auditChain struct {
	last  *catalog.Record
	first uint64
	count int
}

func (c *auditChain) lastSeq() uint64 {
	if c.last == nil {
		return 0
	}
	return c.last.Seq
}

func (c *auditChain) add(r *catalog.Record) error {
	if err := r.VerifyChain(c.last); err != nil {
		return err
	}
	if c.count == 0 {
		c.first = r.Seq
	}
	c.last = r
	c.count++
	return nil
}

func (c *auditChain) readFile(name string) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	in := bufio.NewReader(f)
	for err == nil {
		var line []byte
		if line, err = in.ReadBytes('\n'); len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		r, bad := catalog.ReadRecord(bytes.TrimSpace(line))
		if bad == nil {
			bad = c.add(r)
		}
		if bad != nil {
			return errors.Join(bad, f.Close())
		}
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return errors.Join(err, f.Close())
}
