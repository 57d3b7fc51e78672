package blobstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"strings"
	"sync/atomic"

	"github.com/minio/minio-go/v7"
)

// bucket is a Store backed by an S3-compatible service.
type bucket struct {
	client  *minio.Client
	bucket  string
	prefix  string
	address string
	retry   retryPolicy // of downloads

	lacksConditions atomic.Bool // the store does not implement If-None-Match for uploads
}

const (
	// attemptsMax is low because callers report failures and retry later. Downloads add a retryPolicy.
	attemptsMax = 3

	amazon = "https://s3.amazonaws.com"
)

func openBucket(address string, o Options) (*bucket, error) {
	name, prefix, err := bucketOf(address)
	if err != nil {
		return nil, fmt.Errorf("%q: %w", address, err)
	}

	endpoint := cmp.Or(o.Endpoint, os.Getenv("AWS_ENDPOINT_URL_S3"), os.Getenv("AWS_ENDPOINT_URL"), amazon)
	u, isValid := parseEndpoint(endpoint)
	if !isValid {
		return nil, fmt.Errorf("the bucket endpoint must have the form https://HOST, not %q", endpoint)
	}

	region := cmp.Or(o.Region, os.Getenv("AWS_REGION"), os.Getenv("AWS_DEFAULT_REGION"))
	keys, err := findCredentials(u, region)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", address, err)
	}

	lookup := minio.BucketLookupAuto
	if o.PathStyle {
		lookup = minio.BucketLookupPath
	}

	client, err := minio.New(u.Host, &minio.Options{
		Creds: keys, Secure: u.Scheme == "https", BucketLookup: lookup, MaxRetries: attemptsMax, Region: region,
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", address, err)
	}

	return &bucket{client: client, bucket: name, prefix: prefix, address: address, retry: defaultRetryPolicy}, nil
}

func parseEndpoint(text string) (u *url.URL, isValid bool) {
	u, err := url.Parse(text)
	if err != nil {
		return nil, false
	}

	isHTTP := u.Scheme == "http" || u.Scheme == "https"
	isOnlyHost := u.Host != "" && u.User == nil && (u.Path == "" || u.Path == "/")

	return u, isHTTP && isOnlyHost
}

func (b *bucket) String() string { return b.address }

func (b *bucket) Get(ctx context.Context, name string) (io.ReadCloser, error) {
	if err := validateName(name); err != nil {
		return nil, err
	}

	return b.startDownload(ctx, name)
}

func (b *bucket) Stat(ctx context.Context, name string) (Object, error) {
	if err := validateName(name); err != nil {
		return Object{}, err
	}
	o, err := b.client.StatObject(ctx, b.bucket, b.prefix+name, minio.StatObjectOptions{})
	return Object{Name: name, Bytes: o.Size, At: o.LastModified, Sum: o.ETag}, b.wrapError("look for", name, err)
}

func (b *bucket) List(ctx context.Context, prefix string) (all []Object, err error) {
	err = b.Each(ctx, prefix, func(o Object) error {
		all = append(all, o)
		return nil
	})
	return sorted(all), err
}

func (b *bucket) Each(ctx context.Context, prefix string, visit func(Object) error) error {
	for o := range b.client.ListObjectsIter(ctx, b.bucket, minio.ListObjectsOptions{Prefix: b.prefix + prefix, Recursive: true}) {
		if o.Err != nil {
			return b.wrapError("list", prefix, o.Err)
		}
		if err := visit(Object{Name: o.Key[len(b.prefix):], Bytes: o.Size, At: o.LastModified, Sum: o.ETag}); err != nil {
			return err
		}
	}
	return b.wrapError("list", prefix, ctx.Err())
}

func (b *bucket) Remove(ctx context.Context, names ...string) error {
	for _, name := range names {
		if err := validateName(name); err != nil {
			return err
		}
		if err := b.client.RemoveObject(ctx, b.bucket, b.prefix+name, minio.RemoveObjectOptions{}); err != nil {
			return b.wrapError("remove", name, err)
		}
	}
	return nil
}

// wrapError adds context to a client error, which contains no credentials.
func (b *bucket) wrapError(operation, name string, err error) error {
	if err == nil {
		return nil
	}
	var r minio.ErrorResponse
	if errors.As(err, &r) && r.StatusCode == http.StatusNotFound && r.Code != minio.NoSuchBucket {
		err = fmt.Errorf("%w: %w", fs.ErrNotExist, err)
	}
	if r.Code == "InvalidObjectState" {
		err = fmt.Errorf("%w: %w", ErrOffline, err)
	}
	if r.Code != "" && !strings.Contains(err.Error(), r.Code) { // the message alone can be "Access Denied" or empty
		err = fmt.Errorf("%w (%s)", err, r.Code)
	}
	return fmt.Errorf("%s %s in %s: %w", operation, name, b.address, err)
}
