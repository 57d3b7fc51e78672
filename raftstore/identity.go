package raftstore

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"fmt"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// identity identifies a data directory. The node ID is the raft server ID. A wiped disk gets a new
// one, because an ID without its votes could vote twice.
type identity struct {
	Format    int    `json:"format"`
	NodeID    string `json:"node_id"`
	ClusterID string `json:"cluster_id"`
	// Joined means that the node joined an existing cluster and never bootstraps a group.
	Joined bool   `json:"joined,omitempty"`
	Sum    uint32 `json:"crc32c"` // covers the IDs and Joined
}

const (
	identityFile = "IDENTITY"
	// identityFormat is 2 only if Joined is set, which older binaries would ignore and bootstrap
	// again.
	identityFormat   = 2
	identityBytesMax = 4 << 10
)

func (id identity) sum() uint32 {
	parts := [][]byte{[]byte(id.NodeID), {0}, []byte(id.ClusterID)}
	if id.Joined {
		parts = append(parts, []byte{0, 1})
	}
	return crc32c.Sum(parts...)
}

// openIdentity reads the directory's identity, or writes a new one.
func openIdentity(fs vfs.FS, cfg Config) (identity, error) {
	path := fs.PathJoin(cfg.Dir, identityFile)
	raw, err := durable.ReadFileStart(fs, path, identityBytesMax)
	if oserror.IsNotExist(err) {
		if err := rejectDataWithoutIdentity(fs, cfg.Dir, path); err != nil {
			return identity{}, err
		}
		return createIdentity(fs, cfg, path)
	}
	if err != nil {
		return identity{}, fmt.Errorf("read identity: %w", err)
	}
	var id identity
	if err := json.Unmarshal(raw, &id); err != nil || id.Sum != id.sum() {
		return identity{}, fmt.Errorf("%w: %s does not verify", ErrCorrupt, path)
	}
	if id.Format > identityFormat {
		return identity{}, fmt.Errorf("%w: %s has format %d", ErrBinaryTooOld, path, id.Format)
	}
	if cfg.NodeID != "" && cfg.NodeID != id.NodeID || cfg.ClusterID != "" && cfg.ClusterID != id.ClusterID {
		return identity{}, fmt.Errorf("%w: it is node %s of cluster %s", ErrIdentity, id.NodeID, id.ClusterID)
	}
	return id, nil
}

// IsNew reports whether Open would initialize dir. It modifies nothing.
func IsNew(fs vfs.FS, dir string) (bool, error) {
	path := fs.PathJoin(dir, identityFile)
	if _, err := fs.Stat(path); !oserror.IsNotExist(err) {
		return false, err
	}
	return rejectDataWithoutIdentity(fs, dir, path) == nil, nil
}

// rejectDataWithoutIdentity rejects a directory with data but no identity. Under a new ID the node
// would not be a voter, and would wait for a leader forever.
func rejectDataWithoutIdentity(fs vfs.FS, dir, path string) error {
	for _, name := range []string{"log", snapshotsDir} {
		there, err := fs.List(fs.PathJoin(dir, name))
		if err != nil && !oserror.IsNotExist(err) {
			return fmt.Errorf("read identity: %w", err)
		}
		if len(there) > 0 {
			return fmt.Errorf("%w: %s is missing, but %s contains data: recover the file from a copy of this directory, or restore the newest backup",
				ErrCorrupt, path, fs.PathJoin(dir, name))
		}
	}
	return nil
}

func createIdentity(fs vfs.FS, cfg Config, path string) (identity, error) {
	id := identity{Format: 1, NodeID: cfg.NodeID, ClusterID: cfg.ClusterID}
	if cfg.Enter != nil {
		var err error
		if id.ClusterID, id.Joined, err = cfg.Enter(); err != nil {
			return identity{}, err
		}
	}
	if id.Joined {
		id.Format = identityFormat
	}
	id.generate(cfg.NodeName)
	raw, err := json.Marshal(id)
	if err != nil {
		return identity{}, fmt.Errorf("write identity: %w", err)
	}
	if err := durable.WriteFile(fs, path, append(raw, '\n')); err != nil {
		return identity{}, fmt.Errorf("write identity: %w", err)
	}
	return id, nil
}

// generate generates missing IDs and sets the checksum.
func (id *identity) generate(name string) {
	if id.NodeID == "" {
		id.NodeID = cmp.Or(name, "n") + "-" + randomHex()
	}
	if id.ClusterID == "" {
		id.ClusterID = "c-" + randomHex()
	}
	id.Sum = id.sum()
}

// randomHex returns 80 random bits, enough to be unique.
func randomHex() string {
	var b [10]byte
	rand.Read(b[:]) // never returns an error
	return hex.EncodeToString(b[:])
}
