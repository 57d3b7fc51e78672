// Package uring batches socket sends and receives with Linux io_uring, amortizing the cost of a
// system call (0.1 to 1 µs, plus TLB and cache misses) over up to 16 sockets.
//
// Operations never block: a socket that is not ready yields EAGAIN. Descriptors and buffers
// therefore need to stay valid only during the call.
//
// New fails on old kernels and in containers that forbid io_uring.
package uring
