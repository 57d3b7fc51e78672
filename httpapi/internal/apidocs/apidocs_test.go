package apidocs

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/valyala/fasthttp"
)

func get(t *testing.T, handle Handler, uri string, header ...string) *fasthttp.Response {
	t.Helper()
	var ctx fasthttp.RequestCtx
	ctx.Request.SetRequestURI(uri)
	for pair := range slices.Chunk(header, 2) {
		ctx.Request.Header.Set(pair[0], pair[1])
	}
	if err := handle(&ctx); err != nil {
		t.Fatalf("GET %s: %v", uri, err)
	}
	return &ctx.Response
}

func TestServesTheOpenAPIFile(t *testing.T) {
	t.Parallel()
	want, err := os.ReadFile("../../../docs/openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(get(t, Handlers()["/openapi.yaml"], "/openapi.yaml").Body(), want) {
		t.Error("the response differs from docs/openapi.yaml")
	}
}

func TestCompressionAndRevalidation(t *testing.T) {
	t.Parallel()
	for path, handle := range Handlers() {
		plain := get(t, handle, path, "If-None-Match", `W/"outdated"`)
		gzipped := get(t, handle, path, "Accept-Encoding", "gzip, br")
		body, err := gzipped.BodyGunzip()
		if err != nil || len(body) == 0 || !bytes.Equal(body, plain.Body()) || string(gzipped.Header.ContentEncoding()) != "gzip" {
			t.Errorf("%s: the encodings differ (error %v)", path, err)
		}
		cached := get(t, handle, path, "If-None-Match", string(plain.Header.Peek("ETag")))
		if cached.StatusCode() != fasthttp.StatusNotModified || len(cached.Body()) != 0 {
			t.Errorf("%s: revalidation returned %d", path, cached.StatusCode())
		}
	}
}

func TestPagesUseOnlyThisHost(t *testing.T) {
	t.Parallel()
	handlers := Handlers()
	for _, path := range []string{"/", "/docs"} {
		res := get(t, handlers[path], path)
		csp := string(res.Header.Peek("Content-Security-Policy"))
		if !strings.HasPrefix(csp, "default-src 'none'; script-src 'self';") {
			t.Fatalf("%s: policy %q", path, csp)
		}
		for directive := range strings.SplitSeq(csp, ";") {
			for _, source := range strings.Fields(directive)[1:] {
				if !slices.Contains([]string{"'none'", "'self'", "'unsafe-inline'", "data:", "blob:"}, source) {
					t.Errorf("%s: the policy allows %s", path, source)
				}
			}
		}
		for _, match := range regexp.MustCompile(`(?:href|src)="(.*?)"`).FindAllSubmatch(res.Body(), -1) {
			link := string(match[1])
			if handlers["/"+link] == nil && !slices.Contains([]string{"data:,", "console/", "till/"}, link) {
				t.Errorf("%s links to %s, which is not served", path, link)
			}
		}
	}
}

func TestTrailingSlashRedirects(t *testing.T) {
	t.Parallel()
	for uri, want := range map[string]string{"/docs": "", "/docs?from=/": "", "/docs/": "../docs", "/docs/?a=b": "../docs"} {
		if got := get(t, Handlers()["/docs"], uri).Header.Peek("Location"); string(got) != want {
			t.Errorf("%s: Location is %q, want %q", uri, got, want)
		}
	}
}
