// Whether a message of Streamlit's server ends a run: ForwardMsg.script_finished, field 6 in
// protobuf's wire format, which only the fields 1 and 2 come before. The page itself cannot tell:
// it looks idle until a run has sent its first elements.
window.endsRun = (data) => {
  const bytes = new Uint8Array(data);
  let at = 0;
  const varint = () => {
    let value = 0, shift = 0, byte;
    do { byte = bytes[at++]; value |= (byte & 127) << shift; shift += 7; } while (byte > 127);
    return value;
  };
  const FOR_ANOTHER_RUN = 2;
  for (;;) {
    const field = varint() >> 3, value = varint();
    if (field !== 1 && field !== 2) return field === 6 && value !== FOR_ANOTHER_RUN;
    at += value;
  }
};
