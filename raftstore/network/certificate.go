package network

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Certificates are the files, in PEM, that a node proves its name with. Both sides of a
// connection have to: one authority signs for all nodes, and the certificate of each has
// the URI scrip://CLUSTER/NAME among its names.
//
// The files are read again at every handshake, so that new ones count without a restart.
type Certificates struct {
	Certificate string
	Key         string
	Authority   string
}

// keeper has the last files that could be read: a handshake that comes while somebody
// replaces them goes on with those.
type keeper struct {
	files Certificates
	warn  func(error)

	mu    sync.Mutex // guards the fields below
	own   *tls.Certificate
	roots *x509.CertPool
}

func newKeeper(files Certificates, warn func(error)) (*keeper, error) {
	k := &keeper{files: files, warn: warn}
	own, roots, err := files.read()
	if err != nil {
		return nil, err
	}
	k.own, k.roots = own, roots
	return k, nil
}

func (c Certificates) read() (*tls.Certificate, *x509.CertPool, error) {
	own, err := tls.LoadX509KeyPair(c.Certificate, c.Key)
	if err != nil {
		return nil, nil, fmt.Errorf("read certificate: %w", err)
	}
	pem, err := os.ReadFile(c.Authority)
	if err != nil {
		return nil, nil, fmt.Errorf("read CA: %w", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(pem) {
		return nil, nil, fmt.Errorf("read CA: %s has no certificate", c.Authority)
	}
	chain := make([]*x509.Certificate, len(own.Certificate))
	for i, der := range own.Certificate {
		if chain[i], err = x509.ParseCertificate(der); err != nil {
			return nil, nil, fmt.Errorf("read certificate: %s: %w", c.Certificate, err)
		}
	}
	if isOfAnother(verify(chain, roots)) {
		return nil, nil, fmt.Errorf("the certificate %s is not signed by the CA in %s: other nodes would reject it", c.Certificate, c.Authority)
	}
	return &own, roots, nil
}

// verify checks a certificate, which the ones between it and an authority follow.
func verify(chain []*x509.Certificate, roots *x509.CertPool) error {
	between := x509.NewCertPool()
	for _, c := range chain[1:] {
		between.AddCert(c)
	}
	_, err := chain[0].Verify(x509.VerifyOptions{Roots: roots, Intermediates: between, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny}})
	return err
}

// isOfAnother reports that a certificate is of an authority that is not known here.
func isOfAnother(err error) bool {
	var unknown x509.UnknownAuthorityError
	return errors.As(err, &unknown)
}

// refusedCertificate is what the other side of a handshake is told when it fails in verify. The
// library has no type for it.
const refusedCertificate = "remote error: tls: bad certificate"

// explain says what an operator can do about an error of a handshake.
func (t *TCP) explain(err error) error {
	if t.keeper == nil || err == nil || !strings.Contains(err.Error(), refusedCertificate) {
		return err
	}
	return fmt.Errorf("the peer rejected this node's certificate, %s: it has expired or is not signed by the peer's --cluster-ca (%w)",
		t.keeper.files.Certificate, err)
}

func (k *keeper) newest() (*tls.Certificate, *x509.CertPool) {
	own, roots, err := k.files.read()
	k.mu.Lock()
	defer k.mu.Unlock()
	if err != nil {
		k.warn(err)
		return k.own, k.roots
	}
	k.own, k.roots = own, roots
	return own, roots
}

// end is when this node's certificate is no longer valid.
func (k *keeper) end() time.Time {
	own, _ := k.newest()
	return own.Leaf.NotAfter
}

// config is for one handshake, of either side. Names are checked by nodeOf, not by host
// names: a node may move to another address.
func (k *keeper) config() *tls.Config {
	own, roots := k.newest()
	return &tls.Config{
		MinVersion:         tls.VersionTLS13,
		Certificates:       []tls.Certificate{*own},
		ClientAuth:         tls.RequireAnyClientCert,
		InsecureSkipVerify: true, // VerifyConnection does it, for both sides the same
		VerifyConnection: func(s tls.ConnectionState) error {
			if len(s.PeerCertificates) == 0 {
				return errors.New("the peer has no certificate")
			}
			err := verify(s.PeerCertificates, roots)
			if isOfAnother(err) {
				return fmt.Errorf("the peer's certificate for %s is not signed by the CA in --cluster-ca, %s",
					namedIn(s.PeerCertificates[0]), k.files.Authority)
			}
			return err
		},
	}
}

// names reports whether a certificate is for the node of this name.
func names(c *x509.Certificate, cluster, name string) bool {
	for _, u := range c.URIs {
		if u.Scheme == "scrip" && u.Host == cluster && u.Path == "/"+name {
			return true
		}
	}
	return false
}

// namedIn is whom a certificate is for, which nothing proves yet.
func namedIn(c *x509.Certificate) string {
	for _, u := range c.URIs {
		if u.Scheme == "scrip" {
			return u.String()
		}
	}
	return strconv.Quote(c.Subject.CommonName)
}

// clusterOf is the cluster that a certificate is for, or empty.
func clusterOf(c *x509.Certificate) string {
	for _, u := range c.URIs {
		if u.Scheme == "scrip" {
			return u.Host
		}
	}
	return ""
}
