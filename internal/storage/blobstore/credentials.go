package blobstore

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/s3utils"
)

// stsTimeout is short, because the library makes all requests wait for an exchange, whatever their deadline.
const stsTimeout = 3 * time.Second

var errNoCredentials = errors.New("no credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, " +
	"AWS_PROFILE with ~/.aws/credentials, or AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN")

// findCredentials returns configured keys, or else those of a web identity, without contacting anything.
// It avoids credentials.IAM, which falls back to a metadata service.
func findCredentials(store *url.URL, region string) (*credentials.Credentials, error) {
	keys := credentials.NewChainCredentials([]credentials.Provider{&credentials.EnvAWS{}, &credentials.FileAWSCredentials{}})
	if found, err := keys.GetWithContext(nil); err != nil || found.AccessKeyID != "" {
		return keys, err
	}

	tokenFile, role := os.Getenv("AWS_WEB_IDENTITY_TOKEN_FILE"), os.Getenv("AWS_ROLE_ARN")
	if tokenFile == "" || role == "" {
		return nil, errNoCredentials
	}

	endpoint, err := stsEndpoint(store, region)
	if err != nil {
		return nil, err
	}

	identity := &webIdentity{credentials.STSWebIdentity{STSEndpoint: endpoint, RoleARN: role, Client: newSTSClient()}}
	credentials.WithWebIdentityTokenFile(tokenFile)(&identity.STSWebIdentity)

	if _, err := identity.GetWebIDTokenExpiry(); err != nil {
		return nil, fmt.Errorf("read AWS_WEB_IDENTITY_TOKEN_FILE: %s", err.Error()) // not wrapped; see identityError
	}

	return credentials.New(identity), nil
}

// stsEndpoint defaults to Amazon only for its own stores, so that it never gets another service's token.
func stsEndpoint(store *url.URL, region string) (string, error) {
	if configured := cmp.Or(os.Getenv("AWS_ENDPOINT_URL_STS"), os.Getenv("AWS_ENDPOINT_URL")); configured != "" {
		if _, isValid := parseEndpoint(configured); !isValid {
			return "", fmt.Errorf("the STS endpoint must have the form https://HOST, not %q", configured)
		}

		return configured, nil
	}

	switch {
	case !s3utils.IsAmazonEndpoint(*store):
		return "", fmt.Errorf("a web identity for %s needs AWS_ENDPOINT_URL_STS", store.Host)
	case region == "":
		return credentials.DefaultSTSRoleEndpoint, nil
	case strings.HasPrefix(region, "cn-"):
		return "https://sts." + region + ".amazonaws.com.cn", nil
	default:
		return "https://sts." + region + ".amazonaws.com", nil
	}
}

// newSTSClient follows no redirect, which would pass the token on. Exchanges are too rare to share a connection.
func newSTSClient() *http.Client {
	return &http.Client{
		Timeout:       stsTimeout,
		Transport:     &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// webIdentity exchanges a token file for temporary keys, and rereads it for each renewal.
type webIdentity struct{ credentials.STSWebIdentity }

// RetrieveWithCredContext implements credentials.Provider.
func (w *webIdentity) RetrieveWithCredContext(cc *credentials.CredContext) (credentials.Value, error) {
	keys, err := w.STSWebIdentity.RetrieveWithCredContext(cc)
	if err == nil {
		return keys, nil
	}

	rejection, _ := errors.AsType[credentials.ErrorResponse](err)
	cause := cmp.Or(rejection.STSError.Code, "no credentials")

	return keys, &identityError{cause: cause, text: fmt.Sprintf("assume the role %s at %s: %s (%s)", w.RoleARN, w.STSEndpoint, err, cause)}
}

// identityError is a failed exchange. It wraps nothing: a missing token file or a short response would
// look like a missing or truncated object.
type identityError struct{ cause, text string }

func (e *identityError) Error() string { return e.text }
