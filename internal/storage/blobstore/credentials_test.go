package blobstore

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
)

const testRole = "arn:aws:iam::123456789012:role/scrip"

// pod has a web identity and no keys. Its STS and its bucket are on loopback.
type pod struct {
	t         *testing.T
	store     *buckettest.Server
	tokenFile string

	mu     sync.Mutex
	tokens []string // that STS has received
}

func newPod(t *testing.T, respond http.HandlerFunc) *pod {
	p := &pod{t: t, store: buckettest.New(t), tokenFile: filepath.Join(t.TempDir(), "token")}
	p.setToken("first")

	sts := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if action, role := r.FormValue("Action"), r.FormValue("RoleArn"); action != "AssumeRoleWithWebIdentity" || role != testRole {
			t.Errorf("STS got %q for the role %q", action, role)
		}

		p.mu.Lock()
		p.tokens = append(p.tokens, r.FormValue("WebIdentityToken"))
		p.mu.Unlock()

		respond(w, r)
	}))
	t.Cleanup(sts.Close)

	t.Setenv("AWS_ACCESS_KEY_ID", "")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "")
	t.Setenv("AWS_SHARED_CREDENTIALS_FILE", filepath.Join(t.TempDir(), "none"))
	t.Setenv("AWS_WEB_IDENTITY_TOKEN_FILE", p.tokenFile)
	t.Setenv("AWS_ROLE_ARN", testRole)
	t.Setenv("AWS_ENDPOINT_URL_STS", sts.URL)

	return p
}

func (p *pod) setToken(token string) {
	if err := os.WriteFile(p.tokenFile, []byte(token), 0o600); err != nil {
		p.t.Fatal(err)
	}
}

func (p *pod) open() (*bucket, error) {
	return openBucket("s3://shop", Options{Endpoint: p.store.URL, Region: "test-1", PathStyle: true})
}

func (p *pod) mustOpen() *bucket {
	b, err := p.open()
	if err != nil {
		p.t.Fatal(err)
	}

	return b
}

func (p *pod) wantTokens(want ...string) {
	p.t.Helper()

	p.mu.Lock()
	defer p.mu.Unlock()

	if !slices.Equal(p.tokens, want) {
		p.t.Errorf("STS got the tokens %q, want %q", p.tokens, want)
	}
}

// wantSession uploads an object, and checks the session token of the request.
func (p *pod) wantSession(b *bucket, want string) {
	p.t.Helper()

	if err := b.Put(p.t.Context(), "object", strings.NewReader("content")); err != nil {
		p.t.Fatal(err)
	}

	if got := p.store.LastSession(); got != want {
		p.t.Errorf("session token = %q, want %q", got, want)
	}
}

func grantFor(lifetime time.Duration) http.HandlerFunc {
	const response = `<AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
		<AssumeRoleWithWebIdentityResult><Credentials>
			<AccessKeyId>temporary</AccessKeyId><SecretAccessKey>not-a-secret</SecretAccessKey>
			<SessionToken>session-%s</SessionToken><Expiration>%s</Expiration>
		</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`

	return func(w http.ResponseWriter, r *http.Request) {
		expiry := time.Now().Add(lifetime).Format(time.RFC3339)
		http.ServeContent(w, r, "", time.Time{}, strings.NewReader(fmt.Sprintf(response, r.FormValue("WebIdentityToken"), expiry)))
	}
}

func TestWebIdentityIsExchangedOnFirstUse(t *testing.T) {
	p := newPod(t, grantFor(time.Hour))

	b := p.mustOpen()
	p.wantTokens()

	p.wantSession(b, "session-first")
	p.wantSession(b, "session-first")
	p.wantTokens("first")
}

func TestExpiredSessionIsRenewedWithTheCurrentToken(t *testing.T) {
	p := newPod(t, grantFor(-time.Minute))

	b := p.mustOpen()
	p.wantSession(b, "session-first")

	p.setToken("second")
	p.wantSession(b, "session-second")
}

func TestKeysTakePrecedenceOverAWebIdentity(t *testing.T) {
	p := newPod(t, grantFor(time.Hour))
	t.Setenv("AWS_ACCESS_KEY_ID", "test")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "not-a-secret")

	p.wantSession(p.mustOpen(), "")
	p.wantTokens()
}

func TestFailedExchangeIsNoLostObject(t *testing.T) {
	const rejection = `<ErrorResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><Error><Code>InvalidIdentityToken</Code></Error></ErrorResponse>`

	elsewhere := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a redirect was followed") }))
	defer elsewhere.Close()

	for name, c := range map[string]struct {
		respond    http.HandlerFunc
		losesToken bool
		cause      string
	}{
		"rejected":       {respond: func(w http.ResponseWriter, _ *http.Request) { http.Error(w, rejection, http.StatusBadRequest) }, cause: "InvalidIdentityToken"},
		"empty response": {respond: func(http.ResponseWriter, *http.Request) {}, cause: "no credentials"},
		"redirect":       {respond: http.RedirectHandler(elsewhere.URL, http.StatusTemporaryRedirect).ServeHTTP, cause: "no credentials"},
		"token removed":  {respond: grantFor(time.Hour), losesToken: true, cause: "no credentials"},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPod(t, c.respond)
			b := p.mustOpen()

			if c.losesToken {
				if err := os.Remove(p.tokenFile); err != nil {
					t.Fatal(err)
				}
			}

			err := b.ReadAt(t.Context(), "object", make([]byte, 1), 0)
			looksLost := errors.Is(err, fs.ErrNotExist) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF)

			if looksLost || Cause(err) != c.cause {
				t.Errorf("error = %v with the cause %q, want %q", err, Cause(err), c.cause)
			}
		})
	}
}

func TestIncompleteWebIdentityIsRejected(t *testing.T) {
	for _, c := range []struct{ variable, value, want string }{
		{"AWS_ROLE_ARN", "", "AWS_ROLE_ARN"},
		{"AWS_WEB_IDENTITY_TOKEN_FILE", "", "AWS_WEB_IDENTITY_TOKEN_FILE"},
		{"AWS_WEB_IDENTITY_TOKEN_FILE", "absent", "read AWS_WEB_IDENTITY_TOKEN_FILE"},
		{"AWS_ENDPOINT_URL_STS", "", "needs AWS_ENDPOINT_URL_STS"},
		{"AWS_ENDPOINT_URL_STS", "sts:9000", "https://HOST"},
	} {
		t.Run(c.variable+"="+c.value, func(t *testing.T) {
			p := newPod(t, grantFor(time.Hour))
			t.Setenv(c.variable, c.value)

			if _, err := p.open(); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("error = %v, want %q", err, c.want)
			}
		})
	}
}

// Addresses are values here: nothing is sent to them.
func TestSTSEndpoint(t *testing.T) {
	for _, c := range []struct{ ofSTS, ofAll, region, want string }{
		{want: "https://sts.amazonaws.com"},
		{region: "eu-west-1", want: "https://sts.eu-west-1.amazonaws.com"},
		{region: "cn-north-1", want: "https://sts.cn-north-1.amazonaws.com.cn"},
		{ofAll: "https://all.example", want: "https://all.example"},
		{ofAll: "https://all.example", ofSTS: "https://sts.example", want: "https://sts.example"},
	} {
		t.Setenv("AWS_ENDPOINT_URL_STS", c.ofSTS)
		t.Setenv("AWS_ENDPOINT_URL", c.ofAll)

		if got, err := stsEndpoint(&url.URL{Host: "s3.amazonaws.com"}, c.region); err != nil || got != c.want {
			t.Errorf("endpoint = %q, %v; want %q", got, err, c.want)
		}
	}
}
