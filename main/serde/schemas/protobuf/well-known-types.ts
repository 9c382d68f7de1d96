// The names of the well-known Protobuf types, which a schema can import without a registry reference. The module does
// no I/O.

const qualifyNames = (packageName: string, names: string): readonly string[] =>
  names.split(/\s+/).map((name) => `${packageName}.${name}`);

export const wellKnownMessages: readonly string[] = [
  ...qualifyNames(
    'google.protobuf',
    `Any Api Method Mixin FileDescriptorSet FileDescriptorProto DescriptorProto DescriptorProto.ExtensionRange
    DescriptorProto.ReservedRange ExtensionRangeOptions ExtensionRangeOptions.Declaration FieldDescriptorProto
    OneofDescriptorProto EnumDescriptorProto EnumDescriptorProto.EnumReservedRange EnumValueDescriptorProto
    ServiceDescriptorProto MethodDescriptorProto FileOptions MessageOptions FieldOptions FieldOptions.EditionDefault
    FieldOptions.FeatureSupport OneofOptions EnumOptions EnumValueOptions ServiceOptions MethodOptions
    UninterpretedOption UninterpretedOption.NamePart FeatureSet FeatureSet.VisibilityFeature
    FeatureSet.ProtoLimitsFeature FeatureSetDefaults FeatureSetDefaults.FeatureSetEditionDefault SourceCodeInfo
    SourceCodeInfo.Location GeneratedCodeInfo GeneratedCodeInfo.Annotation Duration Empty FieldMask SourceContext Struct
    Value ListValue Timestamp Type Field Enum EnumValue Option DoubleValue FloatValue Int64Value UInt64Value Int32Value
    UInt32Value BoolValue StringValue BytesValue`,
  ),
  ...qualifyNames(
    'google.type',
    `Color Date DateTime TimeZone Decimal Expr Fraction Interval LatLng LocalizedText Money PhoneNumber
    PhoneNumber.ShortCode PostalAddress Quaternion TimeOfDay`,
  ),
  'confluent.Meta',
  'confluent.type.Decimal',
];

export const wellKnownEnums: readonly string[] = [
  ...qualifyNames(
    'google.protobuf',
    `ExtensionRangeOptions.VerificationState FieldDescriptorProto.Type FieldDescriptorProto.Label
    FileOptions.OptimizeMode FieldOptions.CType FieldOptions.JSType FieldOptions.OptionRetention
    FieldOptions.OptionTargetType MethodOptions.IdempotencyLevel FeatureSet.FieldPresence FeatureSet.EnumType
    FeatureSet.RepeatedFieldEncoding FeatureSet.Utf8Validation FeatureSet.MessageEncoding FeatureSet.JsonFormat
    FeatureSet.EnforceNamingStyle FeatureSet.VisibilityFeature.DefaultSymbolVisibility
    FeatureSet.ProtoLimitsFeature.EnforceProtoLimits GeneratedCodeInfo.Annotation.Semantic Edition SymbolVisibility
    NullValue Field.Kind Field.Cardinality Syntax`,
  ),
  'google.type.CalendarPeriod',
  'google.type.DayOfWeek',
  'google.type.Month',
];
