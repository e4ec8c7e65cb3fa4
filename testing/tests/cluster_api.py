"""The functions for clusters in pytest. cluster_api_test.sh runs this file."""

import ctypes

CS_OK, CS_ERR_TRY_AGAIN = 1, 6


def test_partitions_and_peers(cmapsim):
    cmapsim.use_cluster(3, local_node=2)
    first, last = cmapsim.peer(1, "g"), cmapsim.peer(3, b"g")
    last.send(b"a\0b")
    assert [(each.node, each.data) for each in first.received()] == [(3, b"a\0b")]
    last.leave()
    cmapsim.partition([[1], [2, 3]])
    assert cmapsim.members() == [2, 3]
    cmapsim.heal()
    cmapsim.restart_node(1)
    assert cmapsim.members() == [1, 2, 3]
    cmapsim.leave_nodes([1, 3])
    assert cmapsim.members() == [2]


def test_a_library_that_ctypes_loads(cmapsim):
    cpg, handle = ctypes.CDLL("libcpg.so.4"), ctypes.c_uint64()
    cmapsim.fail_call("cpg_initialize", CS_ERR_TRY_AGAIN)
    assert cpg.cpg_initialize(ctypes.byref(handle), None) == CS_ERR_TRY_AGAIN
    assert cpg.cpg_initialize(ctypes.byref(handle), None) == CS_OK
    assert cpg.cpg_finalize(handle) == CS_OK


def test_an_allowed_exit(cmapsim):
    cmapsim.allow_exit(3)
    ctypes.CDLL(None).exit(3)
