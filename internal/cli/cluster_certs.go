package cli

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/server"
)

// clusterCertsCmd issues node certificates for operators without their own CA.
type clusterCertsCmd struct {
	Dir     string        `arg:"" help:"Output directory. An existing CA in it is reused."`
	Nodes   []string      `arg:"" help:"Node names."`
	Cluster string        `help:"ID of an existing cluster, from scrip cluster status. If omitted, a new cluster takes its ID from its certificates." placeholder:"ID"`
	Valid   time.Duration `help:"Validity period of the node certificates." default:"8760h"`
}

const (
	caName = "ca"
	// caValidity is the CA's validity. Every node needs a new certificate when it expires.
	caValidity = 10 * 365 * 24 * time.Hour
	// clockSlack backdates certificates to tolerate clock skew.
	clockSlack = time.Hour
)

// authority is a CA whose common name is the cluster ID.
type authority struct {
	cert *x509.Certificate
	key  crypto.Signer
}

func (c *clusterCertsCmd) Run(a *app) error {
	if err := os.MkdirAll(c.Dir, 0o700); err != nil {
		return err
	}
	ca, err := c.authority()
	if err != nil {
		return err
	}
	cluster := ca.cert.Subject.CommonName
	for _, node := range c.Nodes {
		names := []*url.URL{{Scheme: "scrip", Host: cluster, Path: "/" + node}}
		if _, err := c.issue(node, c.Valid, ca, &x509.Certificate{Subject: pkix.Name{CommonName: node}, URIs: names}); err != nil {
			return err
		}
	}
	out := struct {
		Cluster string   `json:"cluster_id"`
		Dir     string   `json:"dir"`
		Nodes   []string `json:"nodes"`
	}{cluster, c.Dir, c.Nodes}
	return a.show(out, func(t *table) {
		t.field("Cluster", cluster)
		t.field("CA", c.path(caName, ".crt")+"; its key can sign a certificate for any node, so do not store it on the nodes")
		for _, node := range c.Nodes {
			t.field(node, c.path(node, ".crt")+" "+c.path(node, ".key"))
		}
	})
}

func (c *clusterCertsCmd) path(name, suffix string) string { return filepath.Join(c.Dir, name+suffix) }

// authority loads or creates the CA in c.Dir.
func (c *clusterCertsCmd) authority() (*authority, error) {
	pair, err := tls.LoadX509KeyPair(c.path(caName, ".crt"), c.path(caName, ".key"))
	if errors.Is(err, fs.ErrNotExist) {
		cluster := c.Cluster
		if cluster == "" {
			var id [10]byte
			rand.Read(id[:]) // never fails
			cluster = "c-" + hex.EncodeToString(id[:])
		}
		return c.issue(caName, caValidity, nil, &x509.Certificate{
			Subject: pkix.Name{CommonName: cluster}, IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign})
	}
	if err != nil {
		return nil, fmt.Errorf("CA in %s: %w", c.Dir, err)
	}
	key, ok := pair.PrivateKey.(crypto.Signer)
	if has := pair.Leaf.Subject.CommonName; !ok || c.Cluster != "" && c.Cluster != has {
		return nil, usage(fmt.Errorf("the CA in %s belongs to cluster %s: use another directory for %s", c.Dir, has, c.Cluster))
	}
	return &authority{pair.Leaf, key}, nil
}

// issue writes a new key and certificate, self-signed if by is nil.
func (c *clusterCertsCmd) issue(name string, life time.Duration, by *authority, cert *x509.Certificate) (*authority, error) {
	if name != caName && strings.ContainsAny(name, "/\\ ") || by != nil && name == caName {
		return nil, usage(fmt.Errorf("%q is not a valid node name", name))
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	if by == nil {
		by = &authority{cert, key}
	}
	if cert.SerialNumber, err = rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 127)); err != nil {
		return nil, err
	}
	cert.NotBefore, cert.NotAfter = time.Now().Add(-clockSlack), time.Now().Add(life)
	signed, err := x509.CreateCertificate(rand.Reader, cert, by.cert, key.Public(), by.key)
	if err != nil {
		return nil, err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	// Write the key first. A node that reloads in between sees a mismatch and keeps its old pair.
	for _, f := range []struct {
		suffix, kind string
		bytes        []byte
	}{{".key", "PRIVATE KEY", private}, {".crt", "CERTIFICATE", signed}} {
		if err := server.WriteFileAtomic(c.path(name, f.suffix), pem.EncodeToMemory(&pem.Block{Type: f.kind, Bytes: f.bytes}), os.Rename); err != nil {
			return nil, err
		}
	}
	created, err := x509.ParseCertificate(signed)
	return &authority{created, key}, err
}
