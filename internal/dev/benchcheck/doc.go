// Command benchcheck fails if a benchmark allocates more, or executes more instructions, than
// recorded.txt allows. Unlike time, these figures barely depend on the machine or its load.
//
//	make bench-check                             compare
//	make bench-check BENCH_FLAGS=-record         record the current figures
//	make bench-check BENCH_FLAGS=-only=Checkout  select benchmarks; also with -record
//
// Each line of recorded.txt has these fields, the last three per operation:
//
//	package  benchmark  iterations  allocations  bytes  instructions
//
// Instructions are counted unless the field is "-", and only on linux/amd64. Valgrind counts them,
// so no hardware counters are needed. Setup, the kernel and garbage collection are excluded.
//
// The rows of BenchmarkCalls come from one run, and must have the same number of iterations. So must
// those of BenchmarkRetailer.
package main
