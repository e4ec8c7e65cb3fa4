// What a node's disk has, apart from the page cache. Only with WorldConfig::tracks_syncs.
//
// For each file that was synced, the world's directory has a copy of its data at that time, under
// the number of its inode. Names, modes and owners are on the disk at once, as with a journal.
#pragma once

namespace cmapsim {
inline namespace kernel {

// The data of this file is on the disk now.
void NoteSynced(long fd);
// Each write to this file is on the disk when it returns, as with O_SYNC.
void NoteAlwaysSynced(long fd);
// All files of the calling thread's node are on the disk now.
void SyncNode();
// A power failure: the node's files get their last synced data. One never synced becomes empty.
void LoseUnsynced();

}  // namespace kernel
}  // namespace cmapsim
