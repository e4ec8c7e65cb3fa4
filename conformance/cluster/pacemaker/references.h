// Expands the references and templates of a CIB, so that each resource's element is self-contained.
#pragma once

#include "conformance/cluster/pacemaker/xml.h"

namespace cmapsim {
inline namespace cluster {

// Each `id-ref` of attributes and operations becomes a copy. The primitives of a template get what
// it has, and it becomes a tag of them, which means the same in constraints.
// Returns false if the copies would take more than 16 MiB; some references then stay.
bool ResolveReferences(XmlElement& configuration);

}  // namespace cluster
}  // namespace cmapsim
