CMAPSIM {
  global: *;
};
